package flagvalue

import (
	"os"
	"strings"

	"molly/internal/base/lazy"
)

// SplitTuples separates tuple arguments from file names. An argument is a tuple if no such file
// exists and it has a parenthesis, or follows a file and looks like a relation name.
func SplitTuples(args []string) (files, tuples []string) {
	for _, a := range args {
		switch {
		case strings.Contains(a, "(") && !isFile(a), len(files) > 0 && bareRelation().MatchString(a) && !isFile(a):
			tuples = append(tuples, a)
		default:
			files = append(files, a)
		}
	}
	return files, tuples
}

// bareRelation matches a relation name with an optional time.
var bareRelation = lazy.Regexp(`^[A-Za-z_][A-Za-z0-9_?]*(@[0-9]+)?$`)

// isFile reports whether a path exists.
func isFile(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}
