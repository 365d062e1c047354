package provenance

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
)

// Goal is a fact to explain, or a pattern in which zero Values match anything. [ParseGoal] parses
// the format of [datalog.Program.FormatFact].
type Goal struct{ datalog.Fact }

func goalOf(r datalog.RelID, time int, args []datalog.Value) Goal {
	return Goal{datalog.Fact{Relation: r, Args: args, Time: time}}
}

// IsPattern reports whether some column may have any value.
func (g Goal) IsPattern() bool { return isPattern(g.Args) }

func isPattern(args []datalog.Value) bool { return slices.Contains(args, datalog.Value{}) }

// Matches returns the tuples of a run that match, sorted.
func (g Goal) Matches(run *eval.Run) []datalog.Fact {
	var list []datalog.Fact
	for _, f := range matching(run.Lineage, g.Relation, g.Time, g.Args) {
		list = append(list, run.Fact(f))
	}
	return list
}

// matching returns the facts that match a pattern, sorted.
func matching(l *eval.Lineage, r datalog.RelID, time int, pattern []datalog.Value) []eval.FactID {
	if !isPattern(pattern) {
		if f, ok := l.Find(r, time, pattern); ok {
			return []eval.FactID{f}
		}
		return nil
	}
	all := tupleIndex[eval.FactID]{items: l.At(r, time), args: l.Args}
	return sortedFacts(l, all.scan(pattern))
}

// sortedFacts returns some facts in the order of their tuples.
func sortedFacts(l *eval.Lineage, facts []eval.FactID) []eval.FactID {
	type match struct {
		fact eval.FactID
		args []datalog.Value
	}
	found := make([]match, len(facts))
	for i, f := range facts {
		found[i] = match{f, l.Args(f)}
	}
	slices.SortFunc(found, func(a, b match) int { return datalog.CompareTuples(a.args, b.args) })
	list := make([]eval.FactID, len(found))
	for i, m := range found {
		list[i] = m.fact
	}
	return list
}

func matches(pattern, args []datalog.Value) bool {
	for i, v := range pattern {
		if v.Type() != datalog.Unknown && (i >= len(args) || v != args[i]) {
			return false
		}
	}
	return true
}

// ParseGoal parses a goal such as log("b", "hello")@4. The time defaults to EOT, and _ matches any
// value. Arguments can be named, as in a premise. If eot is 0, the time has no limit and defaults to 0.
func ParseGoal(p *datalog.Program, eot int, text string) (Goal, error) {
	s := &goalScanner{text}
	g, err := s.goal(p, eot)
	if err != nil {
		return Goal{}, fmt.Errorf("%s is not a tuple of this program: %w", text, err)
	}
	return g, nil
}

type goalScanner struct{ rest string }

func (s *goalScanner) goal(p *datalog.Program, eot int) (Goal, error) {
	name := s.word()
	if name == "" {
		return Goal{}, fmt.Errorf(`expected a tuple such as log("b", 1)@%d`, max(eot, 1))
	}
	relation, ok := p.Lookup(name)
	if !ok {
		return Goal{}, unknownRelation(p, name)
	}
	r := p.Relations[relation]
	if !s.token("(") {
		return Goal{}, fmt.Errorf("%s is a relation; expected a tuple with %s, such as %s", name, columns(r.Arity()), example(p, relation, eot))
	}
	args, err := s.args(r)
	if err != nil {
		return Goal{}, err
	}
	if len(args) != r.Arity() {
		return Goal{}, fmt.Errorf("%s has %s, not %d; for example, %s", name, columns(r.Arity()), len(args), example(p, relation, eot))
	}
	for i, v := range args {
		if t := v.Type(); t != datalog.Unknown && r.Types[i] != datalog.Unknown && t != r.Types[i] {
			return Goal{}, fmt.Errorf("column %d of %s has type %s, but %v has type %s", i+1, name, r.Types[i], v, t)
		}
	}
	time := eot
	if s.token("@") {
		word := s.word()
		time, err = strconv.Atoi(word)
		if eot == 0 && (err != nil || time < 1) {
			return Goal{}, errors.New("expected a time of 1 or more after @")
		}
		if err != nil {
			return Goal{}, fmt.Errorf("expected a time from 1 to %d after @", eot)
		}
	}
	s.token(";")
	if s.rest != "" {
		return Goal{}, fmt.Errorf("unexpected %q after the tuple", s.rest)
	}
	if eot != 0 && (time < 1 || time > eot) {
		return Goal{}, fmt.Errorf("time must be between 1 and %d, got %d", eot, time)
	}
	return goalOf(relation, time, args), nil
}

func columns(n int) string { return numeral.Count(n, "column") }

// example formats a sample goal for a relation, located at the program's first node if possible.
func example(p *datalog.Program, r datalog.RelID, eot int) string {
	g := goalOf(r, eot, make([]datalog.Value, p.Relations[r].Arity()))
	// The first column of an invariant is often a name or a value.
	isLocated := len(g.Args) > 0 && p.Relations[r].Types[0] == datalog.Text && r != p.Pre && r != p.Post
	if places := p.Places(); len(places) > 0 && len(g.Args) > 1 && isLocated {
		g.Args[0] = datalog.String(places[0])
	}
	return p.FormatFact(g.Fact)
}

// args parses the arguments of a relation. As in a premise, those of declared columns can be named or omitted.
func (s *goalScanner) args(r datalog.Relation) ([]datalog.Value, error) {
	args := make([]datalog.Value, len(r.Columns))
	for i, done := 0, s.token(")"); !done; i++ {
		column, err := s.label(r, i)
		if err != nil {
			return nil, err
		}
		for len(args) <= column {
			args = append(args, datalog.Value{})
		}
		if args[column].Type() != datalog.Unknown {
			return nil, fmt.Errorf("column %s is given twice", r.Columns[column])
		}
		if args[column], err = s.value(); err != nil {
			return nil, err
		}
		done = s.token(")")
		if !done && !s.token(",") {
			return nil, fmt.Errorf("expected a comma or ) after column %d", i+1)
		}
	}
	return args, nil
}

// label consumes the name of an argument and returns its column, or else returns the given position.
func (s *goalScanner) label(r datalog.Relation, position int) (int, error) {
	ahead := *s
	name := ahead.word()
	if name == "" || !ahead.token(":") {
		return position, nil
	}
	*s = ahead
	if column := slices.Index(r.Columns, name); column >= 0 {
		return column, nil
	}
	return 0, fmt.Errorf("%s has no column %s%s", r.Name, name, nearest.Hint(name, r.Columns))
}

func (s *goalScanner) value() (datalog.Value, error) {
	s.space()
	if quoted, err := strconv.QuotedPrefix(s.rest); err == nil && quoted[0] == '"' {
		s.rest = s.rest[len(quoted):]
		text, err := strconv.Unquote(quoted)
		return datalog.String(text), err
	}
	minus := ""
	if s.token("-") {
		minus = "-"
	}
	word := s.word()
	if n, err := strconv.ParseInt(minus+word, 10, 64); err == nil {
		return datalog.Int(n), nil
	}
	switch {
	case word == "_" && minus == "":
		return datalog.Value{}, nil
	case word == "":
		return datalog.Value{}, fmt.Errorf("expected a value before %q: an integer, a double-quoted string, or _", s.rest)
	case word[0] >= '0' && word[0] <= '9':
		return datalog.Value{}, fmt.Errorf("%s%s is not a 64-bit integer", minus, word)
	}
	return datalog.Value{}, fmt.Errorf("invalid value %s%s: use double quotes for a string, or _ for any value", minus, word)
}

func (s *goalScanner) word() string {
	s.space()
	end := 0
	for end < len(s.rest) && isWordByte(s.rest[end]) {
		end++
	}
	word := s.rest[:end]
	s.rest = s.rest[end:]
	s.space()
	return word
}

func isWordByte(c byte) bool {
	return c == '_' || c == '.' || c == '?' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
}

func (s *goalScanner) token(t string) bool {
	s.space()
	rest, ok := strings.CutPrefix(s.rest, t)
	s.rest = rest
	s.space()
	return ok
}

func (s *goalScanner) space() { s.rest = strings.TrimLeft(s.rest, " \t\r\n") }

func unknownRelation(p *datalog.Program, name string) error {
	if name == "crash" {
		return fmt.Errorf("the program does not read crash")
	}
	var names []string
	for _, r := range p.Relations {
		names = append(names, r.Name)
	}
	slices.Sort(names)
	if near := nearest.Word(name, names); near != "" {
		return fmt.Errorf("unknown relation %s (did you mean %s?)", name, near)
	}
	return fmt.Errorf("unknown relation %s; the relations are %s", name, strings.Join(names, ", "))
}
