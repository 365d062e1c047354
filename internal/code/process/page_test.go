package process

import (
	"os"
	"reflect"
	"strings"
	"testing"
)

// The manual documents every protocol field, and quotes the errors that TestBadProcesses provokes.
func TestPage(t *testing.T) {
	text, err := os.ReadFile("../../../docs/nodes.md")
	if err != nil {
		t.Fatal(err)
	}
	pages := string(text)
	for _, of := range []reflect.Type{reflect.TypeFor[request](), reflect.TypeFor[response]()} {
		for field := range of.Fields() {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if !strings.Contains(pages, "\n| `"+name+"` |") && !strings.Contains(pages, "`"+name+"`: ") {
				t.Errorf("the field %s is not documented", name)
			}
		}
	}
	for mistake, quoted := range map[string]string{
		"garbage": "invalid response", "other": `lacks "msgtype"`, "nobody": "to unknown node",
		"untyped": "without a type", "silent": "no response within", "huge": "response too long",
		"exit": "exited (exit status 3)", "binary": "is not UTF-8", "twice": "extra output",
		"half": "does not end with a newline",
	} {
		if !strings.Contains(pages, quoted) || !strings.Contains(badProcesses[mistake], quoted) {
			t.Errorf("want %q in both the manual and the error %q", quoted, badProcesses[mistake])
		}
	}
}
