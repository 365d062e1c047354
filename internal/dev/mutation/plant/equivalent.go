package main

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
)

//go:embed equivalent.txt
var equivalentList string

// readEquivalent maps the key of each equivalent mutant to the reason on the indented lines below
// it. Lines that begin with # are comments.
func readEquivalent(text string) (map[string]string, error) {
	reasons, key := map[string]string{}, ""
	for i, line := range strings.Split(text, "\n") {
		switch _, listed := reasons[line]; {
		case line == "" || strings.HasPrefix(line, "#"):
		case strings.HasPrefix(line, "\t") && key != "":
			reasons[key] = strings.TrimSpace(reasons[key] + " " + strings.TrimSpace(line))
		case listed:
			return nil, fmt.Errorf("equivalent.txt:%d: the mutant is listed twice", i+1)
		case strings.Count(line, " | ") >= 3:
			key, reasons[line] = line, ""
		default:
			return nil, fmt.Errorf(`equivalent.txt:%d: want "file | function | line | changed line", or a reason after a tab`, i+1)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(reasons)) {
		if reasons[key] == "" {
			return nil, fmt.Errorf("equivalent.txt: no reason for %s", key)
		}
	}
	return reasons, nil
}
