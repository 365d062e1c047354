package causes

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/support"
	"molly/provenance"
	"molly/viz/lineage"
	"molly/viz/scene"
	"molly/viz/view"
)

// CheckLDFI checks that the LDFI style highlights the first support of a goal, and that each tuple of
// each box holds in all the rounds that the box names.
func CheckLDFI(ctx context.Context, judged *molly.Execution, goal datalog.Fact, first support.Support) ([]Problem, error) {
	subject := view.Subject{Run: judged, Space: view.NoSpace, LDFI: &view.LDFIStyle{Support: 1}}
	figure, err := subject.Lineage(ctx, []provenance.Goal{{Fact: goal}}, lineage.Options{Fold: lineage.Readable})
	if err != nil {
		return nil, err
	}
	var problems []Problem
	highlighted := func(it scene.Item) bool { return it.Edge != nil && strings.Contains(it.Class, "support") }
	if len(first) > 0 && !slices.ContainsFunc(figure.Items, highlighted) {
		problems = append(problems, Problem{Kind: "undrawn support"})
	}
	run := judged.Run
	if hasText(figure, "This is the run in which") {
		if run, err = first.Alone(ctx, run); err != nil {
			return nil, err
		}
	}
	holds := tuplesOf(run)
	for _, it := range figure.Items {
		if it.Node == nil {
			continue
		}
		for _, tuple := range tuplesOfBox(it.Node.Label) {
			if !holds[tuple] {
				problems = append(problems, Problem{Kind: "false tuple", Detail: tuple + " in " + it.Node.Label})
			}
		}
	}
	return problems, nil
}

func hasText(figure *scene.Scene, prefix string) bool {
	for _, it := range figure.Items {
		for _, shape := range it.Shapes {
			if text, ok := shape.(scene.Text); ok && strings.HasPrefix(text.String, prefix) {
				return true
			}
		}
	}
	return false
}

func unquotedAt(tuple string, time int) string {
	return fmt.Sprint(strings.ReplaceAll(tuple, `"`, ""), "@", time)
}

func tuplesOf(run *eval.Run) map[string]bool {
	holds := map[string]bool{}
	for id := range eval.FactID(run.Facts()) {
		f := run.Fact(id)
		holds[unquotedAt(datalog.FormatTuple(run.Program().SourceName(f.Relation), f.Args), f.Time)] = true
	}
	return holds
}

// tuplesOfBox expands a label such as "p({a,b}, 1); p(c, 2)@3..4".
func tuplesOfBox(label string) (tuples []string) {
	at := strings.LastIndex(label, "@")
	from, until, _ := strings.Cut(label[at+1:], "..")
	first, _ := strconv.Atoi(from)
	last, _ := strconv.Atoi(cmp.Or(until, from))
	for work := strings.Split(label[:at], "; "); len(work) > 0; work = work[1:] {
		if before, rest, hasSet := strings.Cut(work[0], "{"); hasSet {
			set, after, _ := strings.Cut(rest, "}")
			for node := range strings.SplitSeq(set, ",") {
				work = append(work, before+node+after)
			}
			continue
		}
		for time := first; time <= last; time++ {
			tuples = append(tuples, unquotedAt(work[0], time))
		}
	}
	return tuples
}
