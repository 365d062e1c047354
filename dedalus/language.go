package dedalus

import (
	"fmt"
	"strconv"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// Version 2 of the language made never an invariant and added the built-ins boot, outage, member
// and now. The directive "// molly: language=1" makes them ordinary names again.
const (
	languageKey    = "language"
	latestLanguage = 2
)

// setLanguage reads the value of the language directive.
func (d *directives) setLanguage(r *reporter, at span, value string) {
	switch n, _ := strconv.Atoi(value); {
	case n < 1 || n > latestLanguage:
		r.fail(at, "directive", fmt.Sprintf("unknown language version %q", syntax.Brief(value)),
			fmt.Sprintf("this version of Molly supports 1 to %d", latestLanguage))
	case d.language != 0 && d.language != n:
		r.fail(at, "directive", "two directives disagree on "+languageKey, "")
	default:
		d.language = n
	}
}

// hasNever reports whether the program has a never invariant.
func (ch *checker) hasNever() bool { return ch.language >= 2 && ch.defined(neverName) }

// ordinaryNever warns about the first clause that uses the invariant `never` as protocol state.
func (ch *checker) ordinaryNever() {
	if !ch.hasNever() {
		return
	}
	warn := func(at span, use string) {
		ch.warn(at, "never", "never is "+use+", but it is an invariant: every tuple in it is a violation",
			"rename the relation, or add `// molly: language=1` to make it an ordinary relation")
	}
	for _, c := range ch.clauses {
		if c.name == neverName && c.fact {
			warn(c.span, "stated as a fact")
			return
		}
		for _, l := range c.body {
			if c.name != neverName && l.atom != nil && l.atom.name == neverName {
				warn(l.span, "used to derive "+c.name)
				return
			}
		}
	}
}

// Version1 returns the program as version 1 of the language interprets it. It returns nil if the
// meaning is the same, or if the program uses declarations that version 1 lacks.
func (p *Program) Version1() *Program {
	d := *p.program
	differs := false
	for _, id := range []*datalog.RelID{&d.Never, &d.Boot, &d.Outage, &d.Member, &d.Now} {
		differs = differs || *id != datalog.NoRelation
		*id = datalog.NoRelation
	}
	if !differs || len(d.Stable)+len(d.Inputs)+len(d.Lasting)+len(p.constants) > 0 {
		return nil
	}
	old := *p
	old.program, old.loaded, old.language = &d, &d, 1
	return &old
}

// Language returns the language version under which the program was read.
func (p *Program) Language() int { return p.language }
