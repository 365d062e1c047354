package prove

import (
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/translate"
)

// twoKeys is a correct store. Each client writes one key and then reads the other.
const twoKeys = `// molly: nodes=c,d,s
persistent value(S, K, V) key(S, K);
queue write, read;
value("s", "x", 0)@1;
value("s", "y", 0)@1;
other("c", "y")@1..;
other("d", "x")@1..;
call("c", 1, "write", "x", 1)@1;
call("d", 1, "write", "y", 1)@1;
call(C, 2, "read", K, 0) :- done(C, 1, _), other(C, K);
write("s", C, Id, K, V)@async :- call(C, Id, "write", K, V);
read("s", C, Id, K)@async :- call(C, Id, "read", K, _);
value(S, K, V)@next, done(C, Id, 0)@async :- write(S, C, Id, K, V);
done(C, Id, V)@async :- read(S, C, Id, K), value(S, K, V);
linearizable call, done as register from 0 per key;`

func TestEveryHelperHasALabel(t *testing.T) {
	programs := []string{twoKeys, "starter/kv"}
	for _, spec := range volume.Sample(4, library) {
		programs = append(programs, spec.name)
	}
	for _, program := range programs {
		for _, settings := range []string{"", "crashes=1 restarts=1 pauses=1", "async=yes", "async=reliable"} {
			source, _ := problem(t, program, "")
			_, o := problem(t, "p(1)@1;", "nodes=a,b "+settings)
			p, err := source.Datalog().WithFaults(o.Nodes, o.Spec)
			must(t, err)
			m := &model{Options: o, Model: &translate.Model{Options: o.translation(), Program: p.WithPool(o.Spec)}}
			for id, r := range m.Program.Relations {
				f := datalog.Fact{Relation: datalog.RelID(id), Args: make([]datalog.Value, r.Arity())}
				label := m.describe(f)
				if r.For != "" && strings.Contains(r.Name, ".") && strings.Contains(label, r.Name+"(") {
					t.Errorf("%s, %s: the label %s names a helper", program, settings, label)
				}
			}
		}
	}
}

func TestLinearizablePerKey(t *testing.T) {
	p, o := problem(t, twoKeys, "")
	if got := summary(Prove(t.Context(), p.Datalog(), o)); got != "K=0" {
		t.Errorf("got %s, want K=0", got)
	}
}
