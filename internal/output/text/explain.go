package text

import (
	"io"
	"strings"

	"molly/internal/explain/cause"
	"molly/provenance"
	"molly/verify"
)

const (
	briefLines = 40   // the approximate length of an explanation without --full
	briefNodes = 1000 // the largest graph that is tried in full within that length
)

// Explanation prints why tuples do or do not hold. It prints the whole graph if it is short or full
// is set; otherwise it prints the cause and one reason, shortened if necessary. violated lists the
// violations that the graph explains, if any.
func Explanation(w io.Writer, s Subject, graph *cause.Explanation, violated []verify.Violation, full bool, o provenance.TextOptions) error {
	return Style{}.Explanation(w, s, graph, violated, full, o)
}

// Explanation is the function [Explanation] in a style.
func (s Style) Explanation(w io.Writer, subject Subject, graph *cause.Explanation, violated []verify.Violation, full bool, o provenance.TextOptions) error {
	p := &printer{Style: s, w: w}
	if full {
		p.printf("%s", graph.Text(o))
	} else {
		if graph.Cause != nil && len(violated) > 0 {
			violated = explainedFirst(subject, violated, graph.Cause)
			p.printf("%s\n", violations(subject, violated, graph.Cause))
			if outline := p.outline(graph.Cause); outline != "" {
				p.printf("%s\n%s\n", p.Paint(Title, "Outline"), indent(outline))
			}
			p.printf("%s\n%s\n", p.Paint(Title, "Cause"), indent(p.cause(graph.Cause)))
		}
		p.printf("%s", Brief(graph, o, "use --full to see all"))
	}
	if len(graph.Roots) == 0 {
		p.printf("This run has no violation. To explain a tuple, name it, such as 'log(\"b\", _)@%d'.\n", subject.Spec.EOT)
	}
	return p.err
}

// Brief writes an explanation in about briefLines lines. If it omits a part, it ends with the advice on how to see more.
func Brief(graph *cause.Explanation, o provenance.TextOptions, advice string) string {
	if len(graph.Nodes) <= briefNodes {
		if text := graph.Text(o); strings.Count(text, "\n") <= briefLines {
			return text
		}
	}
	reason := graph.Reason()
	text, all := reason.Brief(briefLines, o, graph.Cause.Affected())
	if all {
		return text + "\nShowing one explanation; " + advice + ".\n"
	}
	if graph.Cause == nil {
		text = lostMessages(reason) + text
	}
	return text + "\nShowing part of one explanation; " + advice + ".\n"
}

// lostMessages lists the losses behind the roots of a reason.
func lostMessages(reason *provenance.Graph) string {
	var b strings.Builder
	for _, root := range reason.Roots {
		b.WriteString(reason.BecauseLost(root))
	}
	if b.Len() == 0 {
		return ""
	}
	return b.String() + "\n"
}
