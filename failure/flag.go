package failure

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Flag returns the fault as a value of its kind's flag, which [Kind.Parse] reads.
func (f Fault) Flag() string { return f.format(descriptions[f.Kind].value, QuoteNode) }

// Parse reads a fault of this kind in the form that [Fault.Flag] returns. Pass the result to
// [Inputs.Find], because the text does not give the number of an input.
//
// Node names may be in double quotes. An unquoted name may contain colons if exactly one reading
// names two of the given nodes; if none does, the colons belong to the sender's name.
func (k Kind) Parse(text string, nodes []string) (Fault, error) {
	return descriptions[k].parse(k, text, nodes)
}

// ParseFault reads a fault in the form flag=value, such as omit=a:b:1; see [Kind.Parse].
func ParseFault(word string, nodes []string) (Fault, error) {
	flag, value, _ := strings.Cut(word, "=")
	k, ok := KindOfFlag(strings.TrimSpace(flag))
	if !ok {
		return Fault{}, fmt.Errorf("%s is not a fault: faults are written %s", word, Examples())
	}
	return k.Parse(strings.TrimSpace(value), nodes)
}

// cutNumber splits a text at its last separator, which an integer must follow.
func cutNumber(text, separator string) (before string, n int, ok bool) {
	at := strings.LastIndex(text, separator)
	if at <= 0 {
		return "", 0, false
	}
	n, err := strconv.Atoi(text[at+len(separator):])
	return text[:at], n, err == nil
}

func parseLink(_ Kind, text string, nodes []string) (Fault, error) { return ParseOmission(text, nodes) }

func parseRounds(k Kind, text string, nodes []string) (Fault, error) {
	link, rounds, ok := cutNumber(text, ":")
	f, err := ParseOmission(link, nodes)
	if !ok || err != nil {
		return Fault{}, k.syntaxError(text)
	}
	f.Kind, f.D = k, rounds
	return f, nil
}

func parseTuple(k Kind, text string, _ []string) (Fault, error) {
	tuple, time, ok := cutNumber(text, "@")
	if !ok {
		return Fault{}, k.syntaxError(text)
	}
	return Fault{Kind: k, Node: strings.TrimSpace(tuple), Time: time}, nil
}

// FindAll applies [Inputs.Find] to a scenario, which can come from a failure model with other inputs.
func (in *Inputs) FindAll(sc Scenario) (Scenario, error) {
	faults := make([]Fault, len(sc))
	for i, f := range sc {
		found, err := in.Find(f)
		if err != nil {
			return nil, err
		}
		faults[i] = found
	}
	return NewScenario(faults...), nil
}

// Find completes a parsed fault: it matches its tuple against the inputs, ignoring spaces, and
// returns it with the input's number and spelling. A fault without a tuple is returned unchanged.
func (in *Inputs) Find(f Fault) (Fault, error) {
	if !f.Kind.OfTuple() || (f.Kind.IsFault() && in.Index(f) >= 0) {
		return f, nil
	}
	var offered []string
	for i, c := range in.List() {
		found := c.At(i, f.Time)
		if found.Kind != f.Kind {
			continue
		}
		if SameName(found.Node, f.Node) {
			if f.Kind.IsFault() {
				found.D = f.D
				return found, nil // the fault's times are validated later, by Spec.Allows
			} else if !in.has(found) && found.IsChoice() {
				return Fault{}, fmt.Errorf("%s is not an alternative at time %d, only at %s", c.Tuple, f.Time, times(c.Times))
			} else if !in.has(found) {
				return Fault{}, fmt.Errorf("%s is not an input at time %d: it is declared at %s", c.Tuple, f.Time, times(c.Times))
			}
			return found, nil
		}
		if !found.IsChoice() && (found.Kind != Hold || found.D == 1) {
			offered = append(offered, found.Node)
		}
	}
	if f.Kind.IsFault() {
		if len(offered) > maxListed {
			offered = append(offered[:maxListed], "…")
		}
		return Fault{}, fmt.Errorf("%s is not %s that this program can have (possible: %s)",
			f.Node, descriptions[f.Kind].Noun, cmp.Or(strings.Join(offered, ", "), "none"))
	}
	if f.IsChoice() {
		of := map[string]string{"chooses": "a choose rule", "handles": "a queue"}[f.ChoiceVerb()]
		return Fault{}, fmt.Errorf("%s is not an alternative of %s (the smallest option is the default and needs no input)", f.Node, of)
	}
	if offered == nil {
		return Fault{}, fmt.Errorf("%s is not an input: the program has no `may` clause", f.Node)
	}
	return Fault{}, fmt.Errorf("%s is not an input: the program declares %s", f.Node, strings.Join(offered, ", "))
}

// SameName reports whether two names of inputs differ only in spaces.
func SameName(a, b string) bool {
	return strings.ReplaceAll(a, " ", "") == strings.ReplaceAll(b, " ", "")
}

// maxListed limits the alternatives in an error message.
const maxListed = 8

func times(list []int) string {
	words := make([]string, len(list))
	for i, t := range list {
		words[i] = strconv.Itoa(t)
	}
	return strings.Join(words, ", ")
}

// ParseOmission reads from:to:time.
func ParseOmission(text string, nodes []string) (Fault, error) {
	fields, quoted, err := split(text, ':')
	if err != nil {
		return Fault{}, err
	}
	last := len(fields) - 1
	time, err := strconv.Atoi(fields[last])
	if err != nil || last < 2 || (quoted && last > 2) {
		return Fault{}, Omission.syntaxError(text)
	}
	if quoted {
		return Omit(fields[0], fields[1], time), nil
	}
	name := func(from, to int) string { return strings.Join(fields[from:to], ":") }
	var readings []Fault
	for i := 1; i < last; i++ {
		if from, to := name(0, i), name(i, last); slices.Contains(nodes, from) && slices.Contains(nodes, to) {
			readings = append(readings, Omit(from, to, time))
		}
	}
	switch len(readings) {
	case 0:
		f := Omit(name(0, last-1), fields[last-1], time)
		if f.Node == "" || f.To == "" {
			return Fault{}, Omission.syntaxError(text)
		}
		return f, nil
	case 1:
		return readings[0], nil
	}
	return Fault{}, fmt.Errorf("%q could mean %s or %s: quote the names as shown",
		text, readings[0].Flag(), readings[1].Flag())
}

func parseNodeTime(k Kind, text string, _ []string) (Fault, error) {
	return k.parseNode(text, text)
}

func parseInterval(k Kind, text string, _ []string) (Fault, error) {
	start, until, ok := cutNumber(text, "..")
	if !ok {
		return Fault{}, k.syntaxError(text)
	}
	f, err := k.parseNode(start, text)
	f.Until = until
	return f, err
}

func parsePause(k Kind, text string, nodes []string) (Fault, error) {
	at := strings.LastIndex(text, "+..")
	if at < strings.LastIndex(text, "@") || at < 0 {
		return parseInterval(k, text, nodes)
	}
	f, err := parseInterval(k, text[:at]+text[at+1:], nodes)
	if err != nil {
		return Fault{}, k.syntaxError(text)
	}
	f.Unsent = true
	return f, nil
}

func parseOffset(k Kind, text string, _ []string) (Fault, error) {
	node, ticks, ok := cutNumber(text, ":")
	if !ok {
		return Fault{}, k.syntaxError(text)
	}
	f, err := k.parseNode(node+"@1", text)
	f.D = ticks
	return f, err
}

func parseStep(k Kind, text string, _ []string) (Fault, error) {
	start, step, ok := cutNumber(text, ":")
	if !ok || (step != 1 && step != -1) {
		return Fault{}, k.syntaxError(text)
	}
	f, err := k.parseNode(start, text)
	f.Step = int8(step)
	return f, err
}

// parseNode reads the prefix node@time of a text.
func (k Kind) parseNode(prefix, text string) (Fault, error) {
	node, time, ok := cutNumber(prefix, "@")
	if strings.HasPrefix(prefix, `"`) && strings.Contains(prefix, "@") {
		fields, _, err := split(prefix, '@')
		if err != nil {
			return Fault{}, err
		}
		node, ok = fields[0], ok && len(fields) == 2
	}
	if !ok {
		return Fault{}, k.syntaxError(text)
	}
	return Fault{Kind: k, Node: node, Time: time}, nil
}

// QuoteNode returns a node name as flags and directives accept it: in double quotes if it contains
// a separator.
func QuoteNode(name string) string {
	if name == "" || strings.ContainsAny(name, `,:@"\`) || strings.TrimSpace(name) != name {
		return strconv.Quote(name)
	}
	return name
}

// QuoteNodes returns a node list as the --nodes flag accepts it.
func QuoteNodes(names []string) string {
	list := make([]string, len(names))
	for i, n := range names {
		list[i] = QuoteNode(n)
	}
	return strings.Join(list, ",")
}

// ParseNodes reads a list of nodes, such as a,b,c. Names may be in double quotes.
func ParseNodes(text string) ([]string, error) {
	list, quoted, err := split(text, ',')
	if err != nil {
		return nil, err
	}
	for i, name := range list {
		if !quoted {
			list[i] = strings.TrimSpace(name)
		}
		if list[i] == "" {
			return nil, errors.New("empty node name")
		}
		if slices.Contains(list[:i], list[i]) {
			return nil, fmt.Errorf("node %q is given twice", list[i])
		}
	}
	return list, nil
}

// split splits a text at each separator outside double quotes, and unquotes the parts. It reports
// whether any part was quoted.
func split(text string, separator byte) (names []string, quoted bool, err error) {
	for {
		rest := strings.TrimLeft(text, " ")
		var name string
		if strings.HasPrefix(rest, `"`) {
			prefix, e := strconv.QuotedPrefix(rest)
			if e != nil {
				return nil, true, fmt.Errorf("the quoted name %s is unterminated or has an unknown escape", rest)
			}
			name, _ = strconv.Unquote(prefix) // cannot fail after QuotedPrefix
			text, quoted = strings.TrimLeft(rest[len(prefix):], " "), true
			if text != "" && text[0] != separator {
				return nil, true, fmt.Errorf("%q follows the name %s", text, prefix)
			}
		} else {
			end := strings.IndexByte(text, separator)
			if end < 0 {
				end = len(text)
			}
			name, text = text[:end], text[end:]
		}
		names = append(names, name)
		if text == "" {
			return names, quoted, nil
		}
		text = text[1:]
	}
}
