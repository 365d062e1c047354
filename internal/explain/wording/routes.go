package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/eval"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
)

// condition writes some faults of a run as a clause. A crash that may be as late as the failure model
// allows needs no round.
func (w Labeler) condition(faults []failure.Fault, run *eval.Run) string {
	f := faults[0]
	switch {
	case w.Neutral || len(faults) > 1 || f.Kind != failure.Crash:
		return w.Word("after ", "") + w.Faults(faults, run)
	case f.Time == run.Spec.LastCrash():
		return "if " + w.Name(f.Node) + " crashes"
	}
	return fmt.Sprintf("if %s crashes\u00a0@%d", w.Name(f.Node), f.Time)
}

// purpose writes the faults and inputs after which a run takes a route, or returns "".
func (w Labeler) purpose(r *story.Route) string {
	var clauses []string
	if len(r.Found.Faults) > 0 {
		clauses = append(clauses, w.condition(r.Found.Faults, r.Run))
	}
	if inputs := w.otherInputs(r.Run.Scenario); inputs != "" && !w.Neutral {
		clauses = append(clauses, inputs)
	}
	if clauses == nil {
		return ""
	}
	verb := "taken "
	if r.Found.Needed {
		verb = "needed "
	}
	return w.Word(verb, "") + strings.Join(clauses, ", ")
}

// Routes writes what a figure leaves out of the runs to its goal, and whether the drawn steps suffice. A figure
// of one run has no panels. It may return "".
func (w Labeler) Routes(drawn []*story.Panel) string {
	if w.Outcome == nil || w.Outcome.Search == nil {
		return ""
	}
	all := w.Outcome.Panels
	dropped := slices.DeleteFunc(slices.Clone(all), func(p *story.Panel) bool { return p.Refutes || slices.Contains(drawn, p) })
	undrawn := slices.DeleteFunc(slices.Clone(w.Outcome.Routes), func(r *story.Route) bool {
		return slices.ContainsFunc(all, func(p *story.Panel) bool { return p.Route == r })
	})
	if w.Neutral {
		return w.neutralRoutes(len(undrawn) + len(dropped))
	}
	first := "The same steps"
	if len(drawn) > 1 {
		first = "The steps of\u00a0" + w.PanelName(0)
	}
	sentences := []string{w.variants(first, w.Outcome.OtherLinks)}
	for i, p := range drawn {
		if p.Route != nil {
			sentences = append(sentences, w.variants("The steps of\u00a0"+w.PanelName(i), p.Route.Outcome.OtherLinks))
		}
	}
	isEmpty := func(s string) bool { return s == "" }
	sentences = slices.DeleteFunc(sentences, isEmpty)
	hasOthers := len(sentences) > 0 || w.Indirect() != "" // that line precedes this one
	sentences = append(sentences, w.dropped(dropped), w.undrawn(undrawn), w.sufficiency(drawn, hasOthers))
	return strings.Join(slices.DeleteFunc(sentences, isEmpty), ". ")
}

// dropped names the panels for which a figure has no room.
func (w Labeler) dropped(panels []*story.Panel) string {
	var conditions []string
	for _, p := range panels {
		conditions = append(conditions, w.panelCondition(p))
	}
	if conditions == nil {
		return ""
	}
	return numeral.Count(len(panels), "run") + " not shown: " + strings.Join(conditions, "; ")
}

func (w Labeler) neutralRoutes(undrawn int) string {
	switch {
	case undrawn > 0:
		return fmt.Sprintf("∨ … (≥ %d)", undrawn)
	case !w.Outcome.Search.Complete:
		return "∨ ?"
	case w.Outcome.OtherLinks != nil:
		return "∨ …"
	}
	return ""
}

// variants writes the links that a route uses only after other faults.
func (w Labeler) variants(name string, links [][2]string) string {
	const mostLinks = 4
	if len(links) == 0 {
		return ""
	} else if len(links) > mostLinks {
		return name + " can also run between other nodes"
	}
	var list []string
	for _, link := range links {
		list = append(list, w.Name(link[0])+"→"+w.Name(link[1]))
	}
	return name + " can also use " + numeral.And(list)
}

// undrawn counts some routes, and describes the first.
func (w Labeler) undrawn(routes []*story.Route) string {
	if len(routes) == 0 {
		return ""
	}
	text := numeral.Count(len(routes), "other route") + " not shown"
	var traits []string
	if own := routes[0].OwnRelations; own != nil {
		traits = append(traits, "uses "+numeral.And(w.relations(own)))
	}
	if purpose := w.purpose(routes[0]); purpose != "" {
		traits = append(traits, "is "+purpose)
	}
	if traits == nil {
		return text
	}
	subject := "; one "
	if len(routes) == 1 {
		subject = "; it "
	}
	return text + subject + strings.Join(traits, ", and ")
}

// sufficiency writes whether the drawn steps explain a pass. hasOthers is set if the caption has named further ones.
func (w Labeler) sufficiency(drawn []*story.Panel, hasOthers bool) string {
	found, v := w.Outcome.Search, w.Outcome.Verdict
	passes := v != nil && v.Pass != "" && found.AnyInputs
	if passes && v.Routes != nil && found.Includes(v.Routes) {
		found = v.Routes // a fix is drawn under the bounds of the flawed spec, but was searched under its own
	}
	if !found.Complete || (passes && found.Missed) {
		return "Other routes were not determined"
	} else if !passes || !w.Outcome.CoveredBy(drawn) {
		return ""
	}
	text := "The drawn steps suffice"
	if hasOthers {
		text = "With those, " + strings.ToLower(text)
	}
	spec := found.Run.Spec
	if found.AnyLength || (!v.Proved && spec.EOT == v.Bounds.EOT && spec.EFF == v.Bounds.EFF) {
		return text
	}
	faults, last := "faults", spec.EFF-1
	if spec.Crashes > 0 && spec.CrashUntil == 0 { // they can occur in any round of the run
		faults = "message faults"
	} else if spec.Crashes > 0 && (last < 1 || spec.CrashUntil < last) {
		last = spec.CrashUntil
	}
	if last < 1 {
		return fmt.Sprintf("%s in runs of %s", text, numeral.Count(spec.EOT, "round"))
	}
	return fmt.Sprintf("%s for %s up to round\u00a0%d; later ones may need others", text, faults, last)
}

// Indirect names the steps that a goal needs although they are in no derivation, or returns "".
func (w Labeler) Indirect() string {
	if w.Outcome == nil {
		return ""
	}
	var parts []string
	if rules := w.relations(w.Outcome.IndirectRules); rules != nil {
		parts = append(parts, w.Word("some rules for ", "")+strings.Join(rules, ", "))
	}
	if messages := w.relations(w.Outcome.Indirect); messages != nil {
		parts = append(parts, w.Word("some messages of ", "")+strings.Join(messages, ", "))
	}
	if parts == nil {
		return ""
	}
	return w.Word("Also needed, not drawn: ", "∧ … ") + strings.Join(parts, "; ")
}
