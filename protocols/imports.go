package protocols

import "slices"

// IsBundled reports whether a file is the bundled one at its path. The path alone does not decide that,
// because the playground serves edited files and bundled files from one file system.
func IsBundled(path, text string) bool {
	bundled, found := Text(path)
	return found && text == bundled
}

// imports lists, by path, the constants that a bundled file reads but does not declare.
var imports = map[string][]string{
	"agreement/pbft-view.ded":        {"Quorum"},
	"replication/leader-lease.ded":   {"Term"},
	"replication/leader-leasing.ded": {"Margin"},
	"starter/job-queue-bug.ded":      {"Term"},
}

// Imports reports whether a bundled file reads a constant that another file declares. Any other
// constant of another file is invisible to it, and so cannot replace one of its variables.
func Imports(path, constant string) bool { return slices.Contains(imports[path], constant) }
