package crosscheck

import (
	"strings"
	"testing"

	"molly"
)

// A request can always come too late for post, so a table under any bounds would mislead.
func TestToleranceWithoutUsableBounds(t *testing.T) {
	const source = `// molly: nodes=a,b loss=no
persistent want, got;
may want("a")@1..;
got("b")@async :- want("a");
pre("b") :- want(_);
post(N) :- got(N);`
	p, err := molly.Sources{Stdin: strings.NewReader(source)}.Load(t.Context(), "-")
	if err != nil {
		t.Fatal(err)
	}
	table, err := p.Tolerance(t.Context(), molly.Options{}, molly.ToleranceOptions{})
	if table != nil || err == nil || !strings.Contains(err.Error(), "no bounds could be chosen") {
		t.Errorf("got the table %v and the error %v", table, err)
	}
}
