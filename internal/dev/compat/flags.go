package compat

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
)

// Program runs a command line and returns its exit code.
type Program func(args []string, output io.Writer) int

// CheckFlags checks that a program accepts the commands and flags listed in a file.
//
// A line has the form "PROGRAM COMMAND: --switch --flag=VALUE -f=VALUE". Flags are passed together
// with --help, so they are parsed but no command runs.
func CheckFlags(t *testing.T, path string, run Program) {
	for number, line := range lines(t, path) {
		for _, problem := range flagProblems(line, run) {
			t.Errorf("%s:%d: %s", path, number, problem)
		}
	}
}

func flagProblems(line string, run Program) (problems []string) {
	command, flags, _ := strings.Cut(line, ":")
	help := append(strings.Fields(command)[1:], "--help")
	var usage strings.Builder
	if run(help, &usage) != 0 || !strings.Contains(usage.String(), "Usage:\n  "+command) {
		return []string{command + ": command was removed"}
	}
	// Each run builds the whole command tree, so try flags singly only to locate a failure.
	accepted := run(slices.Concat(help, strings.Fields(flags)), io.Discard) == 0
	for flag := range strings.FieldsSeq(flags) {
		var out strings.Builder
		name, _, takesValue := strings.Cut(flag, "=")
		// In the combined run, a switch that now takes a value would consume the next flag.
		if !(accepted && takesValue) && run(slices.Concat(help, []string{flag}), &out) != 0 {
			problems = append(problems, fmt.Sprintf("%s: %s is rejected: %s", command, flag, &out))
		} else if takesValue && run(slices.Concat(help, []string{name}), io.Discard) == 0 {
			problems = append(problems, fmt.Sprintf("%s: %s no longer takes a value", command, name))
		}
	}
	return problems
}
