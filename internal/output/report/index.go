package report

import (
	"bytes"
	_ "embed"
	"html/template"
	"strconv"
	"strings"

	"molly/dedalus/highlight"
	"molly/dedalus/syntax"
	"molly/internal/output/summary"
)

//go:embed assets/index.html
var pageText string

// pageData is what the template shows.
type pageData struct {
	Report
	Mark       template.HTML
	Executions []entry
	Programs   []program
	Covered    *coverageData
	Run        []summary.Row
	Summary    *summary.Summary
	Tolerated  *toleranceData
}

// program is a source file, split at the boundaries of its rules.
type program struct {
	Name   string
	Pieces []piece
}

// piece is a range of highlighted source. Rules lists the IDs of its rules, separated by spaces.
type piece struct {
	Code  template.HTML
	Rules string
	Flag  string // overrides the declaration
}

func index(r Report, list []entry) ([]byte, error) {
	page, err := template.New("index").Parse(pageText)
	if err != nil {
		return nil, err
	}
	d := pageData{Report: r, Mark: template.HTML(mark), Executions: list, Covered: newCoverage(r.Coverage)}
	d.Run, d.Summary = r.run, r.summary
	d.Tolerated = newTolerance(r.Tolerance)
	for _, f := range r.Files {
		d.Programs = append(d.Programs, program{f.Name, pieces(f)})
	}
	var b bytes.Buffer
	if err := page.Execute(&b, d); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}

// pieces splits a source file at its rules and its overridden declarations.
func pieces(f File) []piece {
	text := syntax.Parse(f.Name, f.Text)
	rules := map[*syntax.Clause][]string{}
	for _, at := range f.Rules {
		if start := text.Offset(at.Line, at.Column); start < len(f.Text) {
			c := text.ClauseAt(start)
			rules[c] = append(rules[c], strconv.Itoa(at.Rule))
		}
	}
	var list []piece
	code := highlight.Text{Text: f.Text, Spans: highlight.Spans(text)}
	done := 0
	add := func(end int, p piece) {
		if end > done {
			p.Code = template.HTML(code.HTML(done, end))
			list = append(list, p)
			done = end
		}
	}
	for _, c := range text.Clauses {
		p := piece{Rules: strings.Join(rules[c], " ")}
		if c.Declares() != syntax.NoRole {
			p = piece{Flag: f.Overrides[c.Tokens[1].Value]}
		}
		if p.Rules == "" && p.Flag == "" {
			continue
		}
		last := text.Tokens[c.Last-1]
		add(text.Tokens[c.First].Pos.Offset, piece{})
		add(last.Pos.Offset+len(last.Value), p)
	}
	add(len(f.Text), piece{})
	return list
}
