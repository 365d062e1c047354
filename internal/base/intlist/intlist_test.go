package intlist

import (
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		"0..4": "0..4", "3..3": "3", "5, 1,3..4,3": "1,3..5", "-2..-1,7": "-2..-1,7", "1..100": "1..100",
		"9223372036854775806..9223372036854775807": "9223372036854775806..9223372036854775807",
	} {
		if values, err := Parse(text, "an integer"); err != nil || Format(values) != want {
			t.Errorf("%s: got %v, %v; want %s", text, values, err, want)
		}
	}
}

func TestParseRejects(t *testing.T) {
	for text, want := range map[string]string{
		"4..0": "write 0..4", "1,": "neither", "..3": "neither", "1...3": "neither", "a,b": "neither",
		"0..100": "more than 100", "1..60,61..120": "more than 100",
		"-9223372036854775808..9223372036854775807": "more than 100",
	} {
		if _, err := Parse(text, "an integer"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %q", text, err, want)
		}
	}
}
