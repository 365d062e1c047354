package verify

import (
	"reflect"
	"testing"

	"molly/dedalus"
	"molly/protocols"
)

// The witnesses from the second core equal those that the first finds after the proof.
func TestCoresAgreeOnClaims(t *testing.T) {
	p, diagnostics := dedalus.Loader{Library: protocols.Library()}.LoadShipped("agreement/raft")
	if p == nil {
		t.Fatal(diagnostics)
	}
	setting, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Spec: setting.Spec, Nodes: setting.Nodes, Properties: true}
	properties := func(concurrent bool) []PropertyVerdict {
		w, err := NewSearchWorld(t.Context(), p.Datalog(), o)
		if err != nil {
			t.Fatal(err)
		}
		s := w.begin(t.Context(), o)
		defer s.claims.stop()
		v, err := s.finish(s.search())
		if err != nil || v.Kind != Certified || len(s.claims.witnesses) != 3 {
			t.Fatalf("got %v, %v with %d concurrent claims", v, err, len(s.claims.witnesses))
		}
		if !concurrent {
			s.claims.stop()
		}
		if err := s.decideProperties(); err != nil {
			t.Fatal(err)
		}
		return v.PropertiesWith(StatusReached)
	}
	if got, want := properties(true), properties(false); len(want) != 3 || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
