package text

import (
	"io"
	"strings"

	"molly/provenance"
	"molly/verify"
)

const (
	briefLines = 40   // that an explanation has at most, about, if it is not to be full
	briefNodes = 1000 // of a graph that may have so few lines
)

// Explanation writes why tuples hold, or do not: all of it, if that is short or full is asked for;
// else one reason, or the main part of one, under a summary. violated are what the roots of the
// graph are about, where it explains violations.
func Explanation(w io.Writer, s Subject, graph *provenance.Graph, violated []verify.Violation, full bool, o provenance.TextOptions) error {
	p := &printer{w: w}
	if full {
		p.printf("%s", graph.Text(o))
	} else {
		if graph.Summary != nil && len(violated) > 0 {
			p.printf("%s\n", violations(s, violated, graph.Summary))
			if timeline := graph.Summary.Timeline(briefLines); timeline != "" {
				p.printf("%s\n", timeline)
			}
		}
		p.printf("%s", brief(graph, o))
	}
	if len(graph.Roots) == 0 {
		p.printf("This run has no violation. To explain a tuple, name it, such as 'log(\"b\", _)@%d'.\n", s.Spec.EOT)
	}
	return p.err
}

// brief is an explanation in about briefLines.
func brief(graph *provenance.Graph, o provenance.TextOptions) string {
	if len(graph.Nodes) <= briefNodes {
		if text := graph.Text(o); strings.Count(text, "\n") <= briefLines {
			return text
		}
	}
	reason := graph.Reason()
	text, all := reason.Brief(briefLines, o)
	if all {
		return text + "\nShowing one explanation; use --full to see all.\n"
	}
	return lostMessages(reason) + text + "\nShowing part of one explanation; use --full to see all.\n"
}

// lostMessages lists the losses behind the roots of a reason that has no summary.
func lostMessages(reason *provenance.Graph) string {
	var b strings.Builder
	if reason.Summary == nil {
		for _, root := range reason.Roots {
			b.WriteString(reason.BecauseLost(root))
		}
	}
	if b.Len() == 0 {
		return ""
	}
	return b.String() + "\n"
}
