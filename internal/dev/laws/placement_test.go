package laws

import (
	"slices"
	"testing"

	"molly/dedalus/datalog"
)

// The warning wrong-role and the line "Not covered" rely on a placement that misses no node.
func TestPlacementCoversRuns(t *testing.T) {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		p, run := s.Datalog().WithoutFaults(), s.run(s.draw(t.Rand))
		placement := p.Placement(s.Nodes)
		for id, relation := range p.Relations {
			r := &datalog.Rule{Body: []datalog.Literal{{Atom: datalog.Atom{Relation: datalog.RelID(id)}}}}
			for i := range relation.Types {
				r.Body[0].Atom.Args = append(r.Body[0].Atom.Args, datalog.Term{Var: datalog.VarID(i)})
			}
			for time := 1; time <= run.EOT && relation.For == ""; time++ {
				for _, args := range run.At(datalog.RelID(id), time) {
					t.checked("tuples")
					for i, v := range args {
						if slices.Contains(s.Nodes, v.Text()) && !slices.Contains(placement.Nodes(r, r.Body[0].Atom.Args[i]), v.Text()) {
							t.fail("missing node", "%s holds at time %d", datalog.FormatTuple(relation.Name, args), time)
						}
					}
				}
			}
		}
	}
	testTiered(t, Law{check: check, share: 1, decides: 0.9})
}
