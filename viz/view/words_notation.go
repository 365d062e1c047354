package view

import (
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/lazy"
	"molly/provenance"
)

const stringPattern = `"(?:[^"\\]|\\.)*"`

var (
	// A term is a tuple, with its relation and its arguments, or a string.
	term     = lazy.Regexp(`(\pL[\pL\d_.]*)(?:#\d+)?\(((?:` + stringPattern + `|[^"()])*)\)|` + stringPattern)
	argument = lazy.Regexp(stringPattern + `|[^\s,][^,]*`)
)

// notation labels the terms in a text that other packages have only in Dedalus notation, such as the name of
// an input or a failed comparison. It reads them back into values, and leaves all other words alone.
func (w words) notation(text string) string {
	if w.program == nil {
		return text
	}
	return term().ReplaceAllStringFunc(text, func(source string) string {
		parts := term().FindStringSubmatch(source)
		relation := parts[1]
		if relation == "" {
			return w.literal(source)
		}
		inner := w
		inner.terse = w.hasTemplate(relation)
		var args []string
		for _, arg := range argument().FindAllString(parts[2], -1) {
			args = append(args, inner.literal(arg))
		}
		if !inner.terse && w.labels[relation] == "" { // keep the number of its rule
			relation, _, _ = strings.Cut(source, "(")
		}
		return inner.call(relation, args, noColumn)
	})
}

// literal labels a string or an integer. It returns a variable or an expression unchanged.
func (w words) literal(source string) string {
	if text, err := strconv.Unquote(source); err == nil {
		return w.value(datalog.String(text))
	}
	if isInteger(source) {
		return w.name(source)
	}
	return source
}

// phrase is [provenance.Phrase] with labels.
func (w words) phrase(p *datalog.Program, f datalog.Fact, holds bool) (subject, predicate string) {
	relation := p.Relations[f.Relation]
	if relation.For == "" {
		return w.tuple(relation.Name, f.Args, noColumn), ""
	}
	subject, predicate = provenance.Phrase(p, f, holds)
	if w.program == nil || term().MatchString(subject) {
		return w.notation(subject), w.notation(predicate)
	}
	// The subject names only a node and a relation, as in "a's timer of suspects".
	if len(f.Args) > 0 && f.Args[0].Type() == datalog.Text {
		f.Args = slices.Clone(f.Args)
		f.Args[0] = datalog.String(w.name(f.Args[0].Text()))
		subject, _ = provenance.Phrase(p, f, holds)
	}
	if start, found := strings.CutSuffix(" "+subject, " "+relation.For); found {
		subject = strings.TrimSpace(start + " " + w.name(relation.For))
	}
	return subject, w.notation(predicate)
}

// labelled returns a fault with labels instead of names. It serves only to describe the fault.
func (w words) labelled(f failure.Fault) failure.Fault {
	if !f.Kind.OfTuple() || w.program == nil {
		return f.Rename(w.name)
	}
	tuple, chooser, sender := f.Node, "", ""
	for node := range w.labels {
		label := w.name(node)
		for _, prefix := range []func(node, tuple string) string{failure.ChoiceName, failure.HandlingName} {
			if rest, found := strings.CutPrefix(tuple, prefix(node, "")); found {
				tuple, chooser = rest, prefix(label, "")
			}
		}
		if rest, found := strings.CutSuffix(tuple, failure.MessageName("", node)); found {
			tuple, sender = rest, failure.MessageName("", label)
		}
	}
	f.Node = chooser + w.notation(tuple) + sender
	return f
}

// unquoted undoes the quotes that package failure puts around a label, as around any unusual name of a node.
func (w words) unquoted(description string) string {
	var pairs []string
	for name := range w.tags {
		pairs = append(pairs, strconv.Quote(w.name(name)), w.name(name))
	}
	if pairs == nil {
		return description
	}
	return strings.NewReplacer(pairs...).Replace(description)
}

// fault returns the notation of a fault, such as O(a,b,1).
func (w words) fault(f failure.Fault) string { return w.unquoted(w.labelled(f).String()) }

func (w words) faults(faults []failure.Fault) (list []string) {
	for _, f := range faults {
		list = append(list, w.fault(f))
	}
	return list
}

// scenario is labelled for all faults of a scenario.
func (w words) scenario(s failure.Scenario) failure.Scenario {
	if w.program == nil {
		return s
	}
	var faults []failure.Fault
	for _, f := range s {
		faults = append(faults, w.labelled(f))
	}
	return failure.NewScenario(faults...)
}

// model labels the nodes in a failure model. It serves only to describe the model.
func (w words) model(spec failure.Spec) failure.Spec {
	list := func(text string) string {
		links := strings.Split(text, ",")
		for i, link := range links {
			ends := strings.Split(link, "->")
			for k, node := range ends {
				ends[k] = w.name(node)
			}
			links[i] = strings.Join(ends, "->")
		}
		return strings.Join(links, ",")
	}
	spec.Crashable = failure.NodeSet(list(string(spec.Crashable)))
	spec.Pausable = failure.NodeSet(list(string(spec.Pausable)))
	spec.Lossy = failure.Links(list(string(spec.Lossy)))
	return spec
}
