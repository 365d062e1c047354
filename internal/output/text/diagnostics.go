package text

import (
	"slices"
	"strings"

	"molly/dedalus"
	"molly/failure"
	"molly/verify"
)

// This file converts the problems that evaluation finds to diagnostics, like those of the static
// checks.

// InferredNodes is the code of the warning that no node list is given.
const InferredNodes = "inferred-nodes"

// Inferred warns that the nodes were inferred from the first column of the facts.
func Inferred(nodes []string) dedalus.Diagnostic {
	return dedalus.Diagnostic{
		Severity: dedalus.Warning, Code: InferredNodes, Width: 1,
		Message: "the nodes are taken from the facts: " + strings.Join(nodes, ", "),
		Hint:    "name them with " + naming(nodes),
	}
}

// naming describes how to specify a node list.
func naming(nodes []string) string {
	text := "--nodes " + Quote(failure.QuoteNodes(nodes))
	if dedalus.Directable(nodes) {
		text += " or in the directive"
	}
	return text
}

// Warned returns a program's static warnings together with those from evaluation. If some inferred
// nodes do not participate, the hints suggest a node list without them.
func Warned(warnings dedalus.Diagnostics, p *dedalus.Program, s dedalus.Setting, list []verify.Warning) dedalus.Diagnostics {
	warnings = slices.Clone(warnings)
	leaveOut := ""
	if others := participants(s, list); others != nil {
		leaveOut = "it was inferred as a node from the first column of " +
			"a fact; to exclude it, list the other nodes: " + naming(others)
		for i := range warnings {
			if warnings[i].Code == InferredNodes {
				warnings[i].Hint = "list the participating nodes with " + naming(others)
			}
		}
	}
	static := warnings
	for _, w := range list {
		isKnown := func(d dedalus.Diagnostic) bool {
			return d.Code == w.Code && d.Pos == w.Pos && (w.Code == "no-node" || d.Message == w.Text)
		}
		if slices.ContainsFunc(static, isKnown) {
			continue
		}
		d := w.Diagnostic(p)
		switch {
		case w.Node != "":
			d.Hint = leaveOut
		case w.Code == "no-node" && s.Inferred:
			d.Hint = "nodes are inferred only from the first column of facts; " +
				"list all nodes with --nodes or in the directive"
		}
		warnings = append(warnings, d)
	}
	return p.Unignored(warnings)
}

// participants lists the inferred nodes that send or receive messages; the others may not be nodes at
// all. It returns nil if the nodes are not inferred, or if all or none participate.
func participants(s dedalus.Setting, list []verify.Warning) []string {
	taking := slices.DeleteFunc(slices.Clone(s.Nodes), func(n string) bool {
		return slices.ContainsFunc(list, func(w verify.Warning) bool { return w.Node == n })
	})
	if !s.Inferred || len(taking) == 0 || len(taking) == len(s.Nodes) {
		return nil
	}
	return taking
}

// The advice on the version column of a header.
const (
	provableVersion = "For a proof, change the version only when the parts change; if parts are only added, use their count."
	sendTimeVersion = "The send time is a valid version too, but it grows without bound, which can prevent every proof:"
)

// Overflow converts an error found by evaluation, such as an integer overflow, to a diagnostic.
func Overflow(p *dedalus.Program, err *verify.ProgramError) dedalus.Diagnostic {
	d := dedalus.Diagnostic{
		Severity: dedalus.Error, Code: err.Code(), Message: err.Text,
		Pos: err.Pos, Line: p.Line(err.Pos), Width: 1, Hint: happens(err.Scenario),
	}
	if err.Fix != "" {
		d.Notes, d.Hint = []dedalus.Note{{Text: d.Hint}}, err.Fix
	}
	if !err.Resent {
		return d
	}
	d.Hint += ".\n  " + provableVersion
	if clauses, fix := p.VersionParts(err.Pos); clauses != nil {
		d.Hint += "\n  " + sendTimeVersion + "\n    " + strings.Join(clauses, "\n    ")
		d.Fixes = []dedalus.Fix{fix}
	}
	return d
}

// Narrow converts a number that an external engine cannot represent to a diagnostic.
func Narrow(p *dedalus.Program, err *verify.NarrowError) dedalus.Diagnostic {
	d := dedalus.Diagnostic{
		Severity: dedalus.Error, Code: "32-bits", Message: err.Text,
		Pos: err.Pos, Line: p.Line(err.Pos), Width: 1,
	}
	if err.Reached {
		d.Hint = happens(err.Scenario)
	}
	return d
}

// Disagreement warns that an external engine's counterexample does not violate the invariant.
func Disagreement() dedalus.Diagnostic {
	return dedalus.Diagnostic{
		Severity: dedalus.Warning, Code: "second-opinion", Width: 1,
		Message: "clingo's scenario does not violate the invariant",
		Hint:    "was the program compiled from the same files, with the same failure model, nodes and --outcomes?",
	}
}

// happens describes the scenario in which an error occurs.
func happens(s failure.Scenario) string {
	if len(s) == 0 {
		return "it happens in the failure-free run"
	}
	return "it happens when " + strings.Join(s.Describe(), ", and ")
}
