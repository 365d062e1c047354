package warn

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
)

// TransientMessages warns about transient relations whose tuples hold only when a message is handled.
func TransientMessages(u *unit.Unit, p *datalog.Program) {
	p = p.WithoutFaults()
	isMessage := func(id datalog.RelID) bool {
		return !p.CarriesOver(id) && slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
			return r.Head.Relation == id && r.Timing == datalog.Asynchronous
		})
	}
	for i, t := range p.Transients {
		messages := p.LocalSources(t.Relation, true, isMessage)
		if len(messages) == 0 {
			continue
		}
		declared := u.Transients[i]
		subject := declared.Name + " is a message"
		if name := p.SourceName(messages[0]); name != declared.Name {
			subject = declared.Name + " needs the message " + name
		}
		u.Warn(declared.Span, report.CodeHiddenWait, subject+", which holds only when it is handled, not while it travels or waits",
			"store a tuple when the request is sent, delete it on the reply, and declare that relation transient")
	}
}
