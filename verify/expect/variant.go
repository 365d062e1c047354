package expect

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/setting"
	"molly/internal/decide/mutate"
)

// resize reads the settings such as role=writer=w1,w2. It returns the other words, and the program to
// which the expectation applies.
func (l *line) resize(e *Expectation, words []word, p *dedalus.Program) ([]word, *dedalus.Program) {
	var rest []word
	for _, w := range words {
		text, isRole := strings.CutPrefix(w.text, "role=")
		if !isRole {
			rest = append(rest, w)
			continue
		}
		role, err := dedalus.ParseRole(text)
		if err != nil {
			l.fail(w, err.Error(), "write `role=writer=w1,w2`")
			continue
		}
		if slices.ContainsFunc(e.Roles, func(r dedalus.Role) bool { return r.Name == role.Name }) {
			l.fail(w, "role "+role.Name+" is given twice", "")
			continue
		}
		resized, found := p.WithRoles(context.Background(), role)
		if resized == nil {
			l.fail(w, found.Errors()[0].Message, found.Errors()[0].Hint)
			continue
		}
		p, e.variant, e.Roles = resized, resized, append(e.Roles, role)
	}
	return rest, p
}

// redefine is like resize for the values of constants, such as MaxTerm=2.
func (l *line) redefine(e *Expectation, words []word, p *dedalus.Program) ([]word, *dedalus.Program) {
	var rest []word
	var last word
	for _, w := range words {
		name, text, assigns := strings.Cut(w.text, "=")
		named := func(k dedalus.Constant) bool { return k.Name == name }
		i := slices.IndexFunc(p.Constants(), named)
		if !assigns || i < 0 || slices.Contains(dedalus.SettingKeys(), name) {
			rest = append(rest, w)
			continue
		}
		value, err := parseLike(p.Constants()[i].Value, text)
		switch {
		case err != nil:
			l.fail(word{text, w.at + len(name) + 1}, "invalid value for constant "+name+": "+err.Error(), "")
		case slices.ContainsFunc(e.constants, named):
			l.fail(w, name+" is given twice", "")
		default:
			e.constants = append(e.constants, dedalus.Constant{Name: name, Value: value})
			last = w
		}
	}
	if e.constants == nil {
		return rest, p
	}
	// Their order must not change the name under which a baseline stores the result.
	slices.SortFunc(e.constants, func(a, b dedalus.Constant) int { return cmp.Compare(a.Name, b.Name) })
	variant, found := p.WithConstants(context.Background(), e.constants...)
	if variant == nil {
		first := found.Errors()[0]
		l.fail(last, "these constants cause an error at "+first.Pos.Short()+": "+first.Message, first.Hint)
		return rest, p
	}
	e.variant = variant
	return rest, variant
}

// remove is like resize for the removal of a guard, such as without="42:notin fenced".
func (l *line) remove(e *Expectation, words []word, p *dedalus.Program) ([]word, *dedalus.Program) {
	var rest []word
	for _, w := range words {
		text, removes := strings.CutPrefix(w.text, dedalus.WithoutKey+"=")
		if !removes {
			rest = append(rest, w)
			continue
		}
		selector, err := parseLike(datalog.String(""), text)
		if err != nil || e.RemovesGuard() {
			l.fail(w, "an expectation can remove one guard", "write `without=\"42:notin fenced\"`")
			continue
		}
		variant, _, err := mutate.Without(context.Background(), p, selector.Text())
		if err != nil {
			l.fail(w, err.Error(), "")
			continue
		}
		p, e.variant, e.without = variant, variant, selector.Text()
	}
	return rest, p
}

// RemovesGuard reports whether the expectation is about the spec without one of its guards.
func (e Expectation) RemovesGuard() bool { return e.without != "" }

// parseLike parses a value of the same type as another. The quotes of a string are optional.
func parseLike(other datalog.Value, text string) (datalog.Value, error) {
	if other.Type() == datalog.Integer {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			return other, errors.New("expected a 64-bit integer")
		}
		return datalog.Int(n), nil
	}
	if text != "" && !strings.ContainsAny(text, `"'“”`) {
		return datalog.String(text), nil
	}
	unquoted, err := strconv.Unquote(text)
	if err != nil {
		return other, errors.New("expected a word, or a string in double quotes")
	}
	return datalog.String(unquoted), nil
}

func constantNames(p *dedalus.Program) (names []string) {
	for _, k := range p.Constants() {
		names = append(names, k.Name)
	}
	return names
}

// constantWords formats the expectation's constants as NAME=VALUE.
func (e Expectation) constantWords() (words []string) {
	for _, k := range e.constants {
		words = append(words, k.Name+"="+k.Value.String())
	}
	return words
}

// Program returns the program with the expectation's constants and roles, given that of its file.
func (e Expectation) Program(p *dedalus.Program) *dedalus.Program { return cmp.Or(e.variant, p) }

// Define returns the definitions that load [Expectation.Program], given those of [File.Define].
func (e Expectation) Define(ofFile []string) []string {
	own := e.constantWords()
	for _, r := range e.Roles {
		own = append(own, dedalus.RolePrefix+r.String())
	}
	if e.RemovesGuard() {
		own = append(own, dedalus.WithoutPrefix+e.without)
	}
	return setting.Redefine(ofFile, own...)
}
