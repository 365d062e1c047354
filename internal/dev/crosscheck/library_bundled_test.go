package crosscheck

import (
	"errors"
	"testing"

	"molly"
	"molly/dedalus"
	"molly/internal/dev/volume"
	"molly/protocols"
)

func TestEveryBundledProtocolHasAQuestion(t *testing.T) {
	for _, protocol := range volume.Sample(5, protocols.All()) {
		p, err := molly.Load(t.Context(), protocol.Name)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := p.Question(molly.Options{}); err != nil {
			t.Errorf("%s: %v", protocol.Name, err)
		}
	}
}

func TestOtherProgramsHaveNoDefaultBounds(t *testing.T) {
	p, err := molly.Parse("consensus/raft", `p("a")@1;`)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := p.Question(molly.Options{}); !errors.As(err, new(*dedalus.MissingError)) {
		t.Errorf("got %v", err)
	}
}
