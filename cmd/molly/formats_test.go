package main

import (
	"bytes"
	"encoding/json"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/internal/dev/tier"
	"molly/internal/output/wire"
)

// Each case has a search that goes on after the proof, and that watch would cut short.
func TestJSONDoesNotChangeTheWorkOfASearch(t *testing.T) {
	tier.Slow(t, "long searches")
	for _, command := range []string{
		"verify testdata/formats/slow_recovery.ded --look-further=no",
		"prove testdata/formats/slow_warnings.ded",
	} {
		t.Run(command, func(t *testing.T) {
			output := func(flag string) string {
				var stdout, stderr bytes.Buffer
				if code := run(append(words(command), flag), nil, &stdout, &stderr); code != exitOK {
					t.Fatalf("%s: exit code %d: %s", flag, code, stderr.String())
				}
				return stdout.String()
			}
			var document struct{ Searches []wire.SearchWork }
			if err := json.Unmarshal([]byte(output("--json")), &document); err != nil {
				t.Fatal(err)
			}
			inText, inJSON := printedSearches(output("--verbose")), flatSearches(document.Searches)
			same := func(a, b wire.SearchWork) bool {
				return a.Name == b.Name && math.Abs(a.Work-b.Work) < 0.01 // the table has two decimals
			}
			if len(inJSON) == 0 || !slices.EqualFunc(inText, inJSON, same) {
				t.Errorf("the searches differ:\ntext: %v\nJSON: %v", inText, inJSON)
			}
		})
	}
}

var searchRow = regexp.MustCompile(`(?m)^ *(\S.*?) +(\d+\.\d\d) +\d+%`)

// printedSearches reads the names and the work from the table of --verbose.
func printedSearches(output string) (list []wire.SearchWork) {
	_, table, _ := strings.Cut(output, "\nSearch ")
	for _, row := range searchRow.FindAllStringSubmatch(table, -1) {
		work, _ := strconv.ParseFloat(row[2], 64) // the pattern admits only numbers
		list = append(list, wire.SearchWork{Name: row[1], Work: work})
	}
	return list
}

// flatSearches lists nested searches in the order of that table.
func flatSearches(searches []wire.SearchWork) (list []wire.SearchWork) {
	for _, s := range searches {
		list = append(list, wire.SearchWork{Name: s.Name, Work: s.Work})
		list = append(list, flatSearches(s.Searches)...)
	}
	return list
}
