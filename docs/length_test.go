package docs_test

import (
	"os"
	"strings"
	"testing"
)

// The README stays short enough to read at once.
func TestLength(t *testing.T) {
	readme, err := os.ReadFile("../README.md")
	if err != nil {
		t.Fatal(err)
	}
	if words := len(strings.Fields(string(readme))); words > 1200 {
		t.Errorf("the README has %d words; the limit is 1,200", words)
	}
}
