package text

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"molly/internal/output/summary"
	"molly/internal/spec/counter"
	"molly/sweep"
)

// This file has the conditions and the legends that follow the results of a sweep in every format.

const (
	boundsLegend = "⟨EOT,EFF,Crashes⟩ means EOT rounds, message faults only before round EFF, and at most " +
		"that many crashes. Unless further settings are shown, a message arrives in the next round or is lost."
	gridCaveat = "A counterexample can disappear in a longer run."
)

var (
	gridSigns = []string{
		"+ certified", "f certified, non-vacuous only under faults or with inputs", "- certified, but vacuous",
		"x counterexample", "0 violated without faults", "! program error", "? undecided",
	}
	gridLegend = []string{
		"The columns are EFF 1, 2, 3 … up to EOT; EFF 0 is the same as 1.",
		strings.Join(gridSigns[:3], "  "), strings.Join(gridSigns[3:], "  "), gridCaveat,
	}
)

// SweepConditions prints the assumptions and exclusions of the last certified cells, and the meaning of
// the bounds.
func SweepConditions(w io.Writer, style Style, s Subject, r *sweep.Result) error {
	p := &printer{Style: style, w: w}
	p.rows(mergeConditions(sweepPasses(s, r)))
	p.printf("\n")
	p.wrapf("", "%s", boundsLegend)
	return p.err
}

// sweepPasses returns the last certified cells, and the number of all results.
func sweepPasses(s Subject, r *sweep.Result) (passes []namedPass, results int) {
	if !s.isChecked() {
		return nil, 0
	}
	others := 0 // the paths that end without a pass
	for _, v := range r.Variants {
		for _, path := range v.Paths {
			if path.Ending != sweep.Certified {
				others++
			}
		}
		for _, c := range v.Passes() {
			name := strings.TrimSpace(v.Variant.Name() + " " + boundsOf(c))
			passes = append(passes, passOf(name, s, v, c))
		}
	}
	return passes, len(passes) + others
}

// namedPass has the conditions of a certified cell.
type namedPass struct {
	name string
	summary.Scope
}

func passOf(name string, s Subject, v sweep.Swept, c sweep.Cell) namedPass {
	program := v.Program
	if program == nil {
		program = s.Program
	}
	pass := namedPass{name, summary.LimitsOf(program, c.Spec, s.Nodes)}
	if limits := counter.Limits(program); limits != nil {
		pass.Add(summary.ModelRow, "limited to %s", strings.Join(limits, ", "))
	}
	if program.JudgesPersistence() {
		pass.Add(summary.NoteRow, "%s", summary.DefaultApplies)
	}
	return pass
}

// mergeConditions states each condition once. It names the passes of a condition, unless it applies to
// all of some number of results.
func mergeConditions(passes []namedPass, results int) (rows []summary.Row) {
	for _, topic := range []summary.Topic{summary.ModelRow, summary.InputsRow, summary.AssumedRow, summary.ExcludedRow, summary.NoteRow} {
		var statements []summary.Statement
		names := map[summary.Statement][]string{}
		for _, pass := range passes {
			for _, row := range pass.Rows(topic) {
				for _, statement := range row.Statements {
					if names[statement] == nil {
						statements = append(statements, statement)
					}
					names[statement] = append(names[statement], pass.name)
				}
			}
		}
		for i, statement := range statements {
			if some := names[statement]; len(some) < results {
				statements[i].Text = strings.Join(some, ", ") + ": " + statement.Text
			}
		}
		if statements != nil {
			rows = append(rows, summary.Row{Topic: topic, Statements: statements})
		}
	}
	return rows
}

// printedConditions is mergeConditions for a paper.
func printedConditions(passes []namedPass, results int) []summary.Row {
	for _, pass := range passes {
		pass.RemoveAdvice()
	}
	return mergeConditions(passes, results)
}

// asSentences returns a paragraph for each statement.
func asSentences(rows []summary.Row) (paragraphs []string) {
	for _, row := range rows {
		for _, statement := range row.Statements {
			paragraphs = append(paragraphs, sentence(string(row.Topic)+": "+statement.Text))
		}
	}
	return paragraphs
}

func sentence(text string) string {
	if rest, found := strings.CutPrefix(text, "with "); found { // other beginnings can be the user's names
		text = "With " + rest
	}
	return strings.TrimSuffix(text, ".") + "."
}

// endingOf returns the ending that a table shows. checked is false if the spec has no invariant that a pass
// could certify.
func endingOf(path *sweep.Path, checked bool) sweep.Ending {
	if path.Ending == sweep.Certified && !checked {
		return sweep.Inconclusive
	}
	return path.Ending
}

var endingWords = map[sweep.Ending]string{
	sweep.Broken: "broken", sweep.Certified: "certified", sweep.NoGoodRun: "nothing to sweep",
	sweep.Overflows: "error", sweep.Stopped: "not complete", sweep.Inconclusive: "inconclusive",
}

// resultSet has the endings that occur in a table, so that its legend can omit the others.
type resultSet []sweep.Ending

func (r *resultSet) add(path *sweep.Path, checked bool) {
	if ending := endingOf(path, checked); !slices.Contains(*r, ending) {
		*r = append(*r, ending)
	}
}

func (r resultSet) legend(maxEOT int) (paragraphs []string) {
	meanings := map[sweep.Ending]string{
		sweep.Certified: "no scenario under these bounds violates the invariant; longer runs are not covered",
		sweep.Broken: fmt.Sprintf(
			"a violation under these bounds persists up to EOT %d, and some run never recovers", maxEOT),
		sweep.NoGoodRun: fmt.Sprintf(
			"every EOT up to %d is vacuous or violates the invariant without faults", maxEOT),
		sweep.Inconclusive: fmt.Sprintf(
			"runs of %d rounds are too short for a verdict, or there is no invariant to check", maxEOT),
		sweep.Overflows: "a run has an error in the program, such as an integer overflow",
		sweep.Stopped:   "a limit or an interrupt has ended the sweep",
	}
	for _, ending := range r {
		paragraphs = append(paragraphs, endingWords[ending]+": "+meanings[ending]+".")
	}
	return paragraphs
}
