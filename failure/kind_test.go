package failure_test

import (
	"strings"
	"testing"

	"molly/failure"
)

// The example of every kind survives its flag syntax and JSON, and has its own notation.
func TestDescriptions(t *testing.T) {
	nodes, notations := []string{"a", "b"}, map[string]failure.Kind{}
	for k := range failure.AllKinds() {
		d := k.Description()
		example := strings.Trim(d.Example, "'")
		f, err := failure.ParseFault(d.Flag+"="+example, nodes)
		if err != nil || f.Kind != k || f.Flag() != example {
			t.Fatalf("%s=%s parses as %v (%s), error %v", d.Flag, example, f, f.Flag(), err)
		}
		if got := (failure.Scenario{f}).Faults().Scenario(); len(got) != 1 || got[0] != f {
			t.Errorf("%v is %v after JSON", f, got)
		}
		symbol, _, _ := strings.Cut(f.String(), "(")
		if other, taken := notations[symbol]; taken || strings.Contains(f.String()+f.Describe(), "%!") {
			t.Errorf("%s is written %v: %s (compare %s)", d.Name, f, f.Describe(), other.Flag())
		}
		notations[symbol] = k
		if _, err := k.Parse("nonsense", nodes); err == nil || !strings.Contains(err.Error(), d.Syntax) {
			t.Errorf("%s: the syntax error is %v", d.Name, err)
		}
		if (failure.Spec{EOT: 1}).Allows(f, nodes) == nil {
			t.Errorf("a failure model without faults allows %v", f)
		}
	}
}
