package grid

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/output/summary"
	"molly/internal/spec/roles"
)

// caption is the text below a typeset table. It words the model from its values, without the settings that the
// axes show, so that cells have notes only if they differ in more than their position.
type caption struct {
	*Table
	shared []summary.Condition // by all passes
	legend map[Verdict]string  // the claim of all cells with a verdict, or else its name
}

func (t *Table) caption() caption {
	c := caption{Table: t, legend: map[Verdict]string{}}
	isFirst := true
	for _, cell := range t.Cells {
		meaning := t.meaning(cell)
		if known, ok := c.legend[cell.Verdict]; ok && known != meaning {
			meaning = string(cell.Verdict)
		}
		c.legend[cell.Verdict] = meaning
		if !cell.Verdict.passes() {
			continue
		}
		own := t.printedConditions(cell)
		if isFirst {
			c.shared, isFirst = slices.Clone(own), false
		}
		c.shared = slices.DeleteFunc(c.shared, func(x summary.Condition) bool { return !slices.Contains(own, x) })
	}
	return c
}

func (c caption) String() string {
	var legend []string
	for _, m := range marks {
		if meaning, ok := c.legend[m.verdict]; ok {
			legend = append(legend, m.symbol+"\u00a0"+meaning)
		}
	}
	sentences := slices.Concat(c.subject(), []string{strings.Join(legend, "; ")}, c.definitions())
	sentences = append(sentences, byTopic(slices.Concat(c.shared, c.uncoveredFaults()))...)
	return strings.Join(sentences, ". ") + "."
}

// note returns what the caption does not state about a cell, or "".
func (c caption) note(cell Cell) string {
	var sentences []string
	if remark := cell.explanation(); remark != "" {
		sentences = append(sentences, strings.TrimSuffix(remark, "."))
	}
	if meaning := c.meaning(cell); meaning != c.legend[cell.Verdict] {
		sentences = append(sentences, meaning)
	}
	if cell.Verdict.passes() {
		isShared := func(x summary.Condition) bool { return slices.Contains(c.shared, x) }
		sentences = append(sentences, byTopic(slices.DeleteFunc(c.printedConditions(cell), isShared))...)
	}
	if sentences == nil {
		return ""
	}
	return strings.Join(sentences, ". ") + "."
}

// subject names the spec, and the constants that are the same in all cells but on which each can depend.
func (t *Table) subject() []string {
	program := t.Cells[0].Program
	name := t.Name
	if selected := program.Selected(); selected != nil {
		name += ", only “" + strings.Join(selected, "”, “") + "”"
	}
	var fixed []string
	for _, k := range program.Constants() {
		definition := k.Name + "=" + k.Value.String()
		if (k.Use == dedalus.DurationUse || k.Given) && !t.Axes.varies(definition) {
			fixed = append(fixed, definition)
		}
	}
	if fixed != nil {
		name += ", with " + numeral.And(fixed)
	}
	return []string{"Results for " + name}
}

// definitions explains the axes that are not constants of the spec.
func (t *Table) definitions() (list []string) {
	for _, a := range t.Axes {
		switch a.Kind {
		case Constant:
		case Size:
			list = append(list, "Size: the number of nodes in the role "+a.Name)
		case Delay:
			list = append(list, "Delay: the most rounds by which a message is late")
		case Skew:
			list = append(list, "Skew: the most ticks by which a clock is ahead")
		}
	}
	return list
}

// meaning states the verdict of a cell with its claim, or with the property that it violates.
func (t *Table) meaning(c Cell) string {
	switch {
	case c.Verdict == Counterexample && c.Failure != nil:
		property := decide.ViolatedProperty(c.Failure.Subject.Program, c.Failure.Violated)
		if name, err := strconv.Unquote(property); err == nil {
			property = "“" + name + "”"
		}
		return "counterexample to " + property
	case !c.Verdict.passes():
		return string(c.Verdict)
	case c.Claim.IsProved():
		return c.Claim.Short()
	}
	problem, _ := c.Claim.Request()
	bounds := failure.Spec{EOT: problem.Spec.EOT, EFF: problem.Spec.EFF, Crashes: problem.Spec.Crashes}
	text := fmt.Sprintf("certified for %s, under ⟨EOT,EFF,crashes⟩ = %v", numeral.Count(bounds.EOT, "round"), bounds)
	return strings.Join(append([]string{text}, c.Claim.Conditions()...), ", ")
}

// printedConditions returns those of a pass, without the values of the axes.
func (t *Table) printedConditions(c Cell) (list []summary.Condition) {
	problem, _ := c.Claim.Request()
	spec, nodes, others := problem.Spec, problem.Nodes, ""
	if t.Axes.index(Delay) >= 0 {
		spec.Delay = 0
	}
	if t.Axes.index(Skew) >= 0 {
		spec.Skew = 0
	}
	if t.Axes.index(Size) >= 0 {
		role, _ := roles.Named(c.Program.Program, t.role.Name) // New has found it
		nodes = slices.DeleteFunc(nodes, func(node string) bool { return slices.Contains(role.Nodes, node) })
		others = "further "
	}
	if len(nodes) > 0 {
		list = append(list, summary.Condition{Topic: summary.ModelRow, Text: others + "nodes " + roles.List(nodes)})
	}
	faults := claim.Faults(c.Program.Datalog(), spec)
	list = append(list, summary.Condition{Topic: summary.FaultsRow, Text: faults})
	return append(list, c.Summary.Conditions()...)
}

// uncoveredFaults lists the kinds of faults that some pass leaves out. The table covers those of an axis up to
// its values.
func (t *Table) uncoveredFaults() []summary.Condition {
	beyond := map[string]string{}
	if t.Axes.index(Delay) >= 0 {
		beyond["delay"] = "unbounded delay"
	}
	if t.Axes.index(Skew) >= 0 {
		beyond["skew"] = "more skew"
	}
	var kinds []string
	for _, c := range t.Cells {
		if !c.Verdict.passes() {
			continue
		}
		for _, kind := range c.Summary.NotCovered {
			kind = cmp.Or(beyond[kind], kind)
			if !slices.Contains(kinds, kind) {
				kinds = append(kinds, kind)
			}
		}
	}
	if kinds == nil {
		return nil
	}
	return []summary.Condition{{Topic: summary.ExcludedRow, Text: strings.Join(kinds, ", ")}}
}

// byTopic returns a sentence for each topic, without its full stop.
func byTopic(conditions []summary.Condition) (sentences []string) {
	sentenceOf := map[summary.Topic]int{}
	for _, c := range conditions {
		text := strings.TrimSuffix(c.Text, ".")
		if i, ok := sentenceOf[c.Topic]; ok {
			sentences[i] += "; " + text
			continue
		}
		sentenceOf[c.Topic] = len(sentences)
		sentences = append(sentences, string(c.Topic)+": "+text)
	}
	return sentences
}
