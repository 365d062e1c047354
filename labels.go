package molly

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/internal/base/latex"
	"molly/internal/base/lazy"
	"molly/viz/view"
)

var (
	// A comment such as "// label ask=RequestVote(term {term})" stores a label for all figures.
	// Pasted text can have no-break spaces, so both patterns accept all Unicode spaces (\pZ).
	labelComment = lazy.Regexp(
		`^[\s\pZ]*label[\s\pZ]+("[^"]*"|[^\s\pZ=]+)[\s\pZ]*=[\s\pZ]*(.*?)[\s\pZ]*$`)
	nearLabelComment = lazy.Regexp(`(?i)^[\s/\pZ]*labels?:?[\s\pZ]+[^\s\pZ=:]+[\s\pZ]*(=|:.*\{)`)
)

// storedLabel is a comment that is meant as a label.
type storedLabel struct {
	comment    dedalus.Comment
	name, text string
	problem    error // why it is ignored
}

// StoredLabels returns the labels of the program's "// label NAME=LABEL" comments, which every figure
// uses, and a warning for each comment that is ignored. A file overrides those that it includes.
func (q *Question) StoredLabels(ctx context.Context) (*view.Edits, dedalus.Diagnostics) {
	stored := q.readLabels(ctx)
	for q.rejectAmbiguousLabel(stored) { // a node gets its name back, which another label may have
	}
	labels := map[string]string{}
	var warnings dedalus.Diagnostics
	for _, l := range stored {
		if l.problem == nil {
			labels[l.name] = l.text
			continue
		}
		warning := dedalus.Warned("figure-comment", "this label is ignored: %v", l.problem)
		warning.Pos, warning.Line = l.comment.Pos, l.comment.Line
		warnings = append(warnings, warning)
	}
	return &view.Edits{Labels: labels}, warnings
}

// readLabels reads the label comments, those of included files first, and checks each by itself.
func (q *Question) readLabels(ctx context.Context) (list []*storedLabel) {
	for _, named := range []bool{false, true} {
		for _, source := range q.Program.Sources() {
			if source.Named != named {
				continue
			}
			for _, comment := range dedalus.Comments(ctx, source.Name, source.Text) {
				if m := labelComment().FindStringSubmatch(comment.Text); m != nil && m[2] != "" {
					name := strings.Trim(m[1], `"`)
					list = append(list, &storedLabel{comment, name, m[2], q.checkLabel(name, m[2])})
				} else if nearLabelComment().MatchString(comment.Text) {
					problem := errors.New("a stored label has the form // label NAME=LABEL")
					list = append(list, &storedLabel{comment: comment, problem: problem})
				}
			}
		}
	}
	return list
}

// checkLabel checks everything about a label that does not depend on the other labels.
func (q *Question) checkLabel(name, label string) error {
	nodes := q.Nodes
	if slices.Contains(nodes, name) {
		nodes = []string{name} // it may take the name of a node that has a label too
	}
	edits := view.Edits{Labels: map[string]string{name: label}}
	if err := edits.Check(q.Datalog(), nodes, q.Spec.EOT); err != nil {
		return errors.New(strings.TrimPrefix(err.Error(), "rename: "))
	}
	parts, _ := latex.Split(label)
	for _, p := range parts { // a downloaded spec must not run LaTeX commands in the user's document
		if command := latex.Unsafe(p.Text); p.Math && command != "" {
			return fmt.Errorf("a stored label may use only standard math commands, not %s", command)
		}
	}
	return nil
}

// rejectAmbiguousLabel rejects the last label that gives a node the same text as another node, and
// reports whether there is one.
func (q *Question) rejectAmbiguousLabel(stored []*storedLabel) bool {
	applied := map[string]*storedLabel{}
	for _, l := range stored {
		if l.problem == nil {
			applied[l.name] = l
		}
	}
	called := map[string][]string{} // the nodes, by their text in a figure
	for _, node := range q.Nodes {
		text := node
		if l := applied[node]; l != nil {
			text = l.text
		}
		called[text] = append(called[text], node)
	}
	for _, l := range slices.Backward(stored) {
		nodes := called[l.text]
		if i := slices.Index(nodes, l.name); applied[l.name] == l && i >= 0 && len(nodes) > 1 {
			i = max(i, 1)
			l.problem = fmt.Errorf("nodes %s and %s would both be called %s", nodes[0], nodes[i], l.text)
			return true
		}
	}
	return false
}
