package laws

import (
	"fmt"
	"strings"
)

// Branches is the law that a disjunction means its expansion: a premise P can become (P or P).
func Branches() Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		doubled := t.variant(t.edited(func(p *program) {
			for _, c := range p.clauses {
				// Only aggregates are not rewritten to their expansion. A sum allows no wildcard in a branch.
				if len(c.premises) > 0 && strings.Contains(c.head, "<") && !strings.Contains(c.head, "sum<") {
					c.premises[0] = fmt.Sprintf("(%s or %[1]s)", c.premises[0])
					t.checked("aggregate")
				}
			}
		}))
		for i := 0; doubled != nil && i < 8; i++ {
			sc := s.draw(t.Rand)
			if d := differsIn(doubled)(s.run(sc)); d != "" {
				t.fail("equal branches change a run", "under %v, %s", sc, d)
				return
			}
		}
	}
	return Law{
		check:    check,
		required: []string{"aggregates", "ghosts"}, favored: "pauses",
		share:    0.5,
		decides:  0.7,
		evidence: []string{"aggregate"},
	}
}
