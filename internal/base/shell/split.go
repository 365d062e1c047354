package shell

import (
	"errors"
	"runtime"
	"strings"

	"github.com/kballard/go-shellquote"
)

// Split splits a command into words by the quoting rules of a POSIX shell. It expands nothing.
// On Windows a backslash is a path separator, not an escape.
func Split(command string) ([]string, error) {
	if runtime.GOOS == "windows" {
		command = strings.ReplaceAll(command, `\`, "\x00")
	}
	words, err := shellquote.Split(command)
	if err == nil && len(words) == 0 {
		err = errors.New("the command is empty")
	}
	for i := range words {
		words[i] = strings.ReplaceAll(words[i], "\x00", `\`)
	}
	return words, err
}
