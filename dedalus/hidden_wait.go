package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
)

const codeHiddenWait = "hidden-wait"

// transientMessages warns about transient relations whose tuples hold only when a message is handled.
func (ch *checker) transientMessages(p *datalog.Program) {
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
		declared := ch.transients[i]
		subject := declared.name + " is a message"
		if name := p.SourceName(messages[0]); name != declared.name {
			subject = declared.name + " needs the message " + name
		}
		ch.warn(declared.span, codeHiddenWait, subject+", which holds only when it is handled, not while it travels or waits",
			"store a tuple when the request is sent, delete it on the reply, and declare that relation transient")
	}
}

// erasedWaits warns about transient relations that a restart empties.
func (p *Program) erasedWaits(erasable func(datalog.RelID) bool) (list Diagnostics) {
	d := p.loaded
	inMemory := func(id datalog.RelID) bool {
		r := d.Relations[id]
		return d.CarriesOver(id) && r.For == "" && !r.Ghost && !slices.Contains(d.Stable, id) && !p.offNodes[r.Name] && erasable(id)
	}
	for _, t := range d.Transients {
		if erased := d.LocalSources(t.Relation, false, inMemory); len(erased) > 0 {
			name := d.Relations[erased[0]].Name
			list = append(list, p.warning(t.Pos, d.Relations[t.Relation].Name, codeHiddenWait,
				fmt.Sprintf("a restart erases %s, which counts as the end of the wait", name),
				fmt.Sprintf("if the work must survive a restart, make %s stable, or track the wait in a ghost relation", name)))
		}
	}
	return list
}
