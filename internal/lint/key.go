package lint

import (
	"molly/dedalus"
	"molly/verify"
)

// keyConflicts warns about keyed relations that some execution gives two values for one key.
func (l *linter) keyConflicts() error {
	conflicts, err := l.world.KeyConflicts(l.ctx, verify.Symbolic, nil)
	for _, c := range conflicts {
		_, width := l.name(c.Relation)
		d := l.warning(c.Pos, width, c.Code, c.Text)
		d.Hint = c.Hint
		for _, at := range c.Writers {
			if at != c.Pos {
				d.Notes = append(d.Notes, dedalus.Note{Pos: at, Text: "this rule also writes a conflicting value", Line: l.program.Line(at)})
			}
		}
		l.found = append(l.found, d)
	}
	return err
}
