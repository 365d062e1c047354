package command

import (
	"strings"
	"testing"

	"molly/explore/fuzz"
)

// A stored plan keeps the names of its trace files when Plan gains a field.
func TestCampaignMarkOfReleasedPlans(t *testing.T) {
	released := fuzz.Default()
	released.Lossy = false
	s := Subject{Words: []string{"lock", "--bug", "any-unlock"}}
	if mark := campaignMark(s, Fuzz{Plan: released, Seed: 1}); mark != "b9672f" {
		t.Errorf("got %s", mark)
	}
	if campaignMark(s, Fuzz{Plan: released}) == campaignMark(s, Fuzz{Plan: fuzz.Default()}) {
		t.Error("heavy loss does not change the mark")
	}
}

func TestSlug(t *testing.T) {
	for text, want := range map[string]string{
		"election safety":             "election-safety",
		`no post("termination", "a")`: "no-post-termination-a",
		"panic: #/# ":                 "panic",
		"///":                         "",
		strings.Repeat("ab ", 40):     strings.TrimRight(strings.Repeat("ab-", 17)[:slugSize], "-"),
		"Ünïcode":                     "n-code",
	} {
		if got := slug(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}
