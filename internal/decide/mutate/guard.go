package mutate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/lazy"
)

// This file removes the guard that a user names by its line and a part of its text.

// The text can have colons, so a selector has a file only if it does not begin with a line.
var selectorSyntax = lazy.Regexp(`^(?s:(.+?):)??(\d{1,9})(?::(?s:(.*)))?$`)

// Without returns a program without the guard that a selector of the form [FILE:]LINE:TEXT names, and its warnings.
func Without(ctx context.Context, p *dedalus.Program, selector string) (*dedalus.Program, dedalus.Diagnostics, error) {
	s := Parse(p)
	m, err := s.findGuard(ctx, selector)
	if err != nil {
		return nil, nil, err
	}
	q, found := s.Remove(ctx, m)
	if ended := context.Cause(ctx); ended != nil {
		return nil, nil, ended
	} else if q == nil {
		return nil, nil, fmt.Errorf("the spec is invalid without `%s`: %s", m.Guard, found.Errors()[0].Message)
	}
	return q, found, nil
}

// Remove loads the program without a guard. It is nil if that causes an error.
func (s *Source) Remove(ctx context.Context, m Mutation) (*dedalus.Program, dedalus.Diagnostics) {
	edits := slices.Clone(m.Edits)
	for i, e := range edits { // results cite the lines of the user's file
		edits[i].Text += strings.Repeat("\n", max(strings.Count(s.Text(e.Span), "\n")-strings.Count(e.Text, "\n"), 0))
	}
	guard := datalog.RemovedGuard{Text: m.Guard, Plain: s.plainGuard(m), Line: s.Position(m.Part).Line, Quorum: m.Kind == OfQuorum}
	return s.Program.Without(ctx, guard, s.editedFiles(edits))
}

// plainGuard returns the text of a guard for a figure, without the branches that only select a variant of the protocol.
func (s *Source) plainGuard(m Mutation) string {
	if m.Kind != OfPremise {
		return m.Guard
	}
	first := slices.IndexFunc(m.Rule.Branches, func(b Branch) bool { return m.Part.Start <= b.Start && b.End <= m.Part.End })
	if first < 0 || !strings.HasPrefix(m.Guard, "(") {
		return s.plainPremise(m.Rule, m.Part)
	}
	var texts []string
	for _, branch := range m.Rule.Branches[first].Siblings {
		if !s.isSwitch(m.Rule, branch) {
			texts = append(texts, s.plainPremise(m.Rule, branch))
		}
	}
	return cmp.Or(strings.Join(texts, " or "), m.Guard)
}

// plainPremise writes a single atom as figures do: without its location, and without arguments that are all wildcards.
func (s *Source) plainPremise(r *Rule, premise Span) string {
	text := s.OneLine(premise)
	for _, a := range r.Atoms {
		if a.End != premise.End || a.Columns != nil || strings.TrimPrefix(text, "notin ") != s.OneLine(a.Span) {
			continue
		}
		var args []string
		for _, arg := range a.Args[1:] {
			args = append(args, s.Text(arg))
		}
		text = a.Name
		if slices.ContainsFunc(args, func(arg string) bool { return arg != "_" }) {
			text += "(" + strings.Join(args, ", ") + ")"
		}
		if a.Negated {
			return "not " + text
		}
		return text
	}
	return text
}

// isSwitch reports whether all names in a part of a rule are constants.
func (s *Source) isSwitch(r *Rule, part Span) bool {
	return !slices.ContainsFunc(r.Tokens, func(t syntax.Token) bool {
		first, _ := utf8.DecodeRuneInString(t.Value)
		isName := part.Start <= t.Pos.Offset && t.Pos.Offset < part.End && (unicode.IsLetter(first) || first == '_')
		return isName && !slices.ContainsFunc(s.Program.Constants(), func(c dedalus.Constant) bool { return c.Name == t.Value })
	})
}

// Selector returns the selector of a guard.
func (s *Source) Selector(m Mutation) string {
	at := s.Position(m.Part)
	selector := fmt.Sprint(at.Line, ":", m.Guard)
	if slices.Equal(s.filesCalled(""), []int{m.Part.File}) {
		return selector
	}
	return at.File + ":" + selector
}

// filesCalled returns the files whose paths end with a name or, without one, those that were loaded directly.
func (s *Source) filesCalled(name string) (files []int) {
	name = strings.TrimSuffix(filepath.ToSlash(name), ".ded")
	for i, source := range s.Program.Sources() {
		own := strings.TrimSuffix(filepath.ToSlash(source.Name), ".ded")
		if own == name {
			return []int{i}
		}
		if (name == "" && source.Named) || strings.HasSuffix(own, "/"+strings.TrimPrefix(name, "./")) || "./"+own == name {
			files = append(files, i)
		}
	}
	return files
}

func (s *Source) findGuard(ctx context.Context, selector string) (Mutation, error) {
	parts := selectorSyntax().FindStringSubmatch(selector)
	if parts == nil {
		return Mutation{}, errors.New("write the line of a guard and a part of its text, such as '42:notin fenced'")
	}
	files, text := s.filesCalled(parts[1]), compact(parts[3])
	if files == nil {
		return Mutation{}, fmt.Errorf("the spec has no file %s", parts[1])
	}
	line, _ := strconv.Atoi(parts[2]) // it has at most nine digits
	guards := where(s.Mutations(s.StaticRoles()), func(m Mutation) bool { return m.Guard != "" })
	onLine := where(guards, func(m Mutation) bool { return slices.Contains(files, m.Part.File) && s.isOnLine(m, line) })
	hasText := func(m Mutation) bool { return text != "" && strings.Contains(compact(m.Guard), text) }
	matches := where(onLine, func(m Mutation) bool { return compact(m.Guard) == text })
	if len(matches) == 0 {
		matches = where(onLine, hasText)
	}
	if valid := s.removable(ctx, matches); len(valid) > 0 { // otherwise the caller reports why it is invalid
		matches = valid
	}
	if len(matches) == 1 {
		return matches[0], nil
	}
	problem, listed := fmt.Sprintf("line %d has no such guard", line), onLine
	switch {
	case len(matches) > 1:
		problem, listed = fmt.Sprintf("the text fits several guards on line %d", line), matches
	case text == "":
		problem = "the text of the guard is missing"
	default: // the guard may have moved
		listed = slices.Concat(onLine, where(guards, hasText))
	}
	return Mutation{}, errors.New(problem + s.listGuards(ctx, listed))
}

// isOnLine reports whether a line has a part of a guard. The word stable can precede its relation by some lines.
func (s *Source) isOnLine(m Mutation, line int) bool {
	first := s.Position(m.Part).Line
	hasWord := m.Rule == nil && line == s.Position(m.Clause).Line
	return hasWord || (first <= line && line <= first+strings.Count(s.Text(m.Part), "\n"))
}

// removable returns the guards without which the program is still valid.
func (s *Source) removable(ctx context.Context, guards []Mutation) []Mutation {
	return where(guards, func(m Mutation) bool {
		q, _ := s.Apply(ctx, m.Edits...)
		return q != nil
	})
}

// listedGuards limits the guards that an error lists.
const listedGuards = 8

// listGuards completes an error with the selectors of those guards that can be removed.
func (s *Source) listGuards(ctx context.Context, guards []Mutation) string {
	var selectors []string
	for _, m := range s.removable(ctx, guards[:min(len(guards), listedGuards)]) {
		selectors = append(selectors, s.Selector(m))
	}
	if selectors == nil {
		return "; a guard is a premise or a quorum in a rule of the protocol, or the word stable"
	}
	return "; these can be removed: `" + strings.Join(selectors, "`, `") + "`"
}

// compact removes all white space, so that a selector outlasts formatting.
func compact(text string) string { return strings.Join(strings.Fields(text), "") }

func where(list []Mutation, keep func(Mutation) bool) []Mutation {
	return slices.DeleteFunc(slices.Clone(list), func(m Mutation) bool { return !keep(m) })
}
