package wire

import (
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
)

// docs/json.md has the schema's version, and names each command and its documents.
func TestDocs(t *testing.T) {
	text, err := os.ReadFile("../../../docs/json.md")
	if err != nil {
		t.Fatal(err)
	}
	page := string(text)
	if version := fmt.Sprintf("`schema`, which is now %d.", Schema); !strings.Contains(page, version) {
		t.Errorf("docs/json.md lacks %q", version)
	}
	_, table, _ := strings.Cut(page, "\n## Documents\n")
	table, _, _ = strings.Cut(table, "\n## ")
	for _, doc := range documents {
		if !strings.Contains(table, "`"+doc.command+"`") {
			t.Errorf("docs/json.md does not list the command %s", doc.command)
		}
		for _, x := range doc.types {
			name := reflect.TypeOf(x).Name()
			if !strings.EqualFold(name, doc.command) && !strings.Contains(table, "`"+name+"`") {
				t.Errorf("docs/json.md does not list the document %s of %s", name, doc.command)
			}
		}
	}
}
