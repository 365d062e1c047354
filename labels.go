package molly

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"

	"molly/dedalus"
	"molly/internal/base/latex"
	"molly/internal/base/lazy"
	"molly/viz/view"
)

var (
	// A comment such as "// label ask=RequestVote(term {term})" stores a label for all figures.
	labelComment     = lazy.Regexp(`^\s*label\s+("[^"]*"|[^\s=]+)\s*=\s*(.*?)\s*$`)
	nearLabelComment = lazy.Regexp(`(?i)^[\s/\pZ]*labels?:?[\s\pZ]+[^\s=:]+\s*(=|:.*\{)`)
)

// StoredLabels returns the labels of the program's "// label NAME=LABEL" comments, which every figure
// uses, and a warning for each comment that is ignored. A file overrides those that it includes.
func (q *Question) StoredLabels(ctx context.Context) (*view.Edits, dedalus.Diagnostics) {
	labels := map[string]string{}
	var warnings dedalus.Diagnostics
	for _, named := range []bool{false, true} {
		for _, source := range q.Program.Sources() {
			if source.Named != named {
				continue
			}
			for _, comment := range dedalus.Comments(ctx, source.Name, source.Text) {
				if err := q.addLabel(labels, comment.Text); err != nil {
					warning := dedalus.Warned("figure-comment", "this label is ignored: %v", err)
					warning.Pos = comment.Pos
					warnings = append(warnings, warning)
				}
			}
		}
	}
	return &view.Edits{Labels: labels}, warnings
}

// addLabel adds the label of a comment, if it has a valid one.
func (q *Question) addLabel(labels map[string]string, comment string) error {
	m := labelComment().FindStringSubmatch(comment)
	if m == nil || m[2] == "" {
		if nearLabelComment().MatchString(comment) {
			return errors.New("a stored label has the form // label NAME=LABEL")
		}
		return nil
	}
	name, label := strings.Trim(m[1], `"`), m[2]
	with := view.Edits{Labels: maps.Clone(labels)}
	with.Labels[name] = label
	if err := with.Check(q.Datalog(), q.Nodes, q.Spec.EOT); err != nil {
		return errors.New(strings.TrimPrefix(err.Error(), "rename: "))
	}
	parts, _ := latex.Split(label)
	for _, p := range parts { // a downloaded spec must not run LaTeX commands in the user's document
		if command := latex.Unsafe(p.Text); p.Math && command != "" {
			return fmt.Errorf("a stored label may use only standard math commands, not %s", command)
		}
	}
	labels[name] = label
	return nil
}
