package lsp

import (
	"testing"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

// A new keyword, setting or built-in relation needs a hover text.
func TestHoverTexts(t *testing.T) {
	for _, o := range syntax.Openers() {
		if keywordDocs[o.Word] == "" {
			t.Errorf("keywordDocs lacks %s", o.Word)
		}
	}
	for _, key := range dedalus.SettingKeys() {
		if settingDocs[key] == "" {
			t.Errorf("settingDocs lacks %s", key)
		}
	}
	for _, b := range dedalus.Builtins() {
		if builtinDocs[b.Name] == "" {
			t.Errorf("builtinDocs lacks %s", b.Name)
		}
	}
}
