package docs_test

import (
	"strings"
	"testing"

	"molly/docs"
)

func TestFindSection(t *testing.T) {
	page, ok := docs.Find("docs/lint.md#unread")
	if !ok || page.Title != "unread" || strings.Contains(page.Text, "\n# ") {
		t.Errorf("found %v: %+v", ok, page)
	}
	for _, topic := range []string{"", "absent", "lint#absent", "../README", "internals"} {
		_, ok := docs.Find(topic)
		if ok {
			t.Errorf("found %q", topic)
		}
	}
}
