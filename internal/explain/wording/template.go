package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/latex"
	"molly/internal/base/lazy"
	"molly/internal/facts"
)

// Template is a label for the tuples of a relation: texts, with the value of a column between each two.
type Template struct {
	Texts   []string
	Columns []int
}

// placeholder matches an escaped brace, a column in braces, or a stray brace.
var placeholder = lazy.Regexp(`\{\{|\}\}|\{[^{}]*\}|[{}]`)

// ParseTemplate reads a label such as "RequestVote(term {term})" for a relation. A column is given by
// its name or its number from 1, and {} stands for none. Braces in math are LaTeX. It returns nil for
// a label without braces, which only replaces the name.
func ParseTemplate(p *datalog.Program, relation datalog.RelID, label string) (*Template, error) {
	parts, err := latex.Split(label)
	if err != nil || !slices.ContainsFunc(parts,
		func(x latex.Part) bool { return !x.Math && strings.Contains(x.Text, "{") }) {
		return nil, err
	}
	schema := facts.NewSchema(p)
	names, captions := schema.ColumnNames(relation), schema.Captions(relation)
	t := &Template{Texts: []string{""}}
	write := func(text string) { t.Texts[len(t.Columns)] += text }
	for _, part := range parts {
		if part.Math {
			write("$" + part.Text + "$")
			continue
		}
		text, done := strings.ReplaceAll(part.Text, "$", `\$`), 0
		for _, span := range placeholder().FindAllStringIndex(text, -1) {
			write(text[done:span[0]])
			done = span[1]
			switch field := text[span[0]:span[1]]; field {
			case "{{", "}}":
				write(field[1:])
			case "{", "}":
				return nil, fmt.Errorf("unmatched %s; write %[1]s%[1]s for a brace", field)
			case "{}":
			default:
				column, err := columnNamed(names, captions, strings.Trim(field, "{ }"))
				if err != nil {
					return nil, err
				}
				t.Texts, t.Columns = append(t.Texts, ""), append(t.Columns, column)
			}
		}
		write(text[done:])
	}
	return t, nil
}

// columnNamed finds a column by its number, its variable or the caption that figures show.
func columnNamed(names, captions []string, field string) (int, error) {
	if i := slices.Index(captions, field); i >= 0 && field != "" && !slices.Contains(names, field) {
		return i, nil
	}
	var found []int
	var valid []string
	for i, name := range names {
		if field == name || field == strconv.Itoa(i+1) {
			found = append(found, i)
		}
		valid = append(valid, strings.TrimSuffix(fmt.Sprintf("{%d} or {%s}", i+1, name), " or {_}"))
	}
	if len(found) > 1 {
		return 0, fmt.Errorf("several columns are called {%s}; use a number: %s", field, strings.Join(valid, ", "))
	} else if found == nil {
		return 0, fmt.Errorf("unknown column {%s}; the columns are %s", field, strings.Join(valid, ", "))
	}
	return found[0], nil
}

// Fill writes the label for the values of a tuple.
func (t Template) Fill(value func(column int) string) string {
	var text strings.Builder
	text.WriteString(t.Texts[0])
	for i, column := range t.Columns {
		text.WriteString(value(column) + t.Texts[i+1])
	}
	return text.String()
}

// forPattern drops the wildcards at the end of a label, unless a word names them.
func (t Template) forPattern(pattern datalog.Fact) Template {
	n := len(t.Columns)
	closing := t.Texts[n]
	if strings.Trim(closing, ")]}") != "" {
		return t
	}
	isBare := func(i int) bool {
		return facts.IsAny(pattern.Args[t.Columns[i]]) && strings.Trim(t.Texts[i], " ,:;=@/") == ""
	}
	for n > 1 && isBare(n-1) {
		n--
	}
	return Template{Texts: append(slices.Clone(t.Texts[:n]), closing), Columns: t.Columns[:n]}
}

func (w Labeler) template(r datalog.RelID) (Template, bool) {
	t, ok := w.Templates[w.Run.Program().SourceName(r)]
	return t, ok
}

// omitsLocation reports whether a relation has a template without its first column.
func (w Labeler) omitsLocation(r datalog.RelID) bool {
	t, ok := w.template(r)
	return ok && !slices.Contains(t.Columns, 0)
}

// columnsFrom lists the columns of a relation from one on.
func (w Labeler) columnsFrom(r datalog.RelID, first int) (list []int) {
	for column := first; column < w.Run.Program().Relations[r].Arity(); column++ {
		list = append(list, column)
	}
	return list
}

// Cell writes a tuple for the row of its node and relation. A tuple without values is a dot.
func (w Labeler) Cell(f datalog.Fact) string {
	if _, ok := w.template(f.Relation); ok {
		return w.call(f, nil)
	}
	return cmp.Or(w.Values(f.Args[1:]), "•")
}
