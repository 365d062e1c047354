package eval

import (
	"molly/dedalus/datalog"
)

// Starvation lists the facts of [datalog.Program.Starving] from EFF to EOT. A run that has one is
// exempt from progress properties.
func (l *Lineage) Starvation(eff, eot int) (list []FactID) {
	starving := l.program.Starving()
	for t := max(eff, 1); starving != datalog.NoRelation && t <= eot; t++ {
		list = append(list, l.At(starving, t)...)
	}
	return list
}
