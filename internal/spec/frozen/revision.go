package frozen

import (
	"embed"
	"path"
	"strings"
)

// Revision describes a spec that changed between releases 0.10.0 and 0.11.0, before the freeze.
// Its first edition remains available to the extensions and stored files of 0.10.0.
type Revision struct {
	Path string
	// Identity is the dedalus.Source.Identity of the second edition. Only that text is known to
	// behave like the first edition, so this value must not follow an edit of the spec.
	Identity string

	// The names that the second edition has gained.
	Constants  []string
	Relations  map[string]Reader
	Invariants []string
}

// Reader classifies a gained relation by the effect of an extension's rule for it.
type Reader int

const (
	// Protocol rules read the relation, so a rule for it changes the protocol.
	Protocol Reader = iota + 1
	// Invariant means that only gained invariants read it.
	Invariant
	// Open is like Invariant, and the spec tells extensions to derive it.
	Open
)

// Revisions lists all specs that have two editions.
var Revisions = []Revision{
	{
		Path:       "consensus/multi-paxos.ded",
		Identity:   "536860c86532db49486f4655731295d779689cbe236414f24988937fe78c8ab1",
		Constants:  []string{"MaxBallot", "MaxSlot"},
		Relations:  map[string]Reader{"next_ballot": Protocol, "submitted": Invariant},
		Invariants: []string{"validity"},
	},
	{
		Path:       "consensus/raft.ded",
		Identity:   "0d19b426d1a76ae86729f8637b03ab1f466597c39da91fd3ced387491ee33999",
		Relations:  map[string]Reader{"holds_entry": Invariant, "requested": Open},
		Invariants: []string{"equal entries", "validity", "commit within the log", "a commit has a majority"},
	},
	{
		Path:      "consensus/vr.ded",
		Identity:  "97c24cd9d183a5dc62cf2a38316b1a63cc8dca6397725d336f56ac2135505544",
		Relations: map[string]Reader{"gets_entry": Invariant, "submitted": Invariant},
		Invariants: []string{
			"committed logs agree", "commit within the log", "a commit stays on a majority", "validity",
		},
	},
}

//go:embed first
var first embed.FS

// First returns the text of the first edition.
func (r Revision) First() string {
	text, err := first.ReadFile("first/" + strings.TrimSuffix(path.Base(r.Path), ".ded") + ".txt")
	if err != nil {
		panic("frozen: " + err.Error())
	}
	return string(text)
}
