package failure

import (
	"strconv"
	"strings"
)

// ParseNotation is the inverse of [Fault.String]. Pass the result to [Inputs.Find], because the notation
// does not give the number of an input.
func ParseNotation(text string) (_ Fault, ok bool) {
	for k := range AllKinds() {
		if f, ok := k.parseNotation(text); ok && f.String() == text {
			return f, true
		}
	}
	return Fault{}, false
}

// parseNotation fills the fields that the kind's notation shows. The caller checks the result.
func (k Kind) parseNotation(text string) (f Fault, ok bool) {
	notation := descriptions[k].notation
	if k == Input {
		f, err := parseTuple(k, text, nil)
		return f, err == nil
	}
	text, ok = strings.CutPrefix(strings.TrimSuffix(text, ")"), notation[:len("O(")])
	last := func() int { // removes the last number
		at := strings.LastIndex(text, ",")
		digits, unsent := strings.CutSuffix(text[at+1:], "+")
		n, err := strconv.Atoi(digits)
		text, ok, f.Unsent = text[:max(at, 0)], ok && err == nil, f.Unsent || unsent
		return n
	}
	f.Kind, f.Time = k, 1
	switch {
	case strings.HasSuffix(notation, "[4]d)"):
		f.D = last()
	case strings.HasSuffix(notation, "[5]d)"):
		f.Until = last()
	case strings.HasSuffix(notation, "[6]d)"):
		f.Step = int8(last())
	}
	if k != Offset {
		f.Time = last()
	}
	if k.OfTuple() {
		f.Node = text
		return f, ok
	}
	nodes, _, err := split(text, ',')
	if !ok || err != nil {
		return f, false
	}
	f.Node = nodes[0]
	if k.OfLink() {
		f.To = nodes[len(nodes)-1]
	}
	return f, true
}
