package lsp

import (
	"errors"
	"slices"
	"strings"

	"molly/dedalus"
)

// Code action kinds.
const (
	quickFix = "quickfix"
	whyKind  = "molly.why"
)

// automatic is the trigger kind of a code action request that the editor sends without a user's
// command.
const automatic = 2

// codeActions returns the actions for a range, as commands if the client supports nothing else.
func (q *request) codeActions(p codeActionParams) (any, error) {
	actions, err := q.actionsAt(p)
	if err != nil || q.client.takesActionLiterals() {
		return actions, err
	}
	list := []Command{}
	for _, a := range actions {
		switch {
		case a.Command != nil:
			list = append(list, Command{a.Title, a.Command.Command, a.Command.Arguments})
		case q.client.Workspace.ApplyEdit:
			t := target{URI: p.TextDocument.URI, Position: &a.Diagnostics[0].Range.Start, Fix: a.Title}
			list = append(list, Command{a.Title, fixCommand, []any{t}})
		}
	}
	return list, nil
}

// fix has the client apply a quick fix. It computes the edit again, because the document may have
// changed since the fix was offered.
func (q *request) fix(t target) (string, error) {
	if t.Position == nil || !q.client.Workspace.ApplyEdit {
		return "", invalid("%s needs a position, and a client that supports workspace/applyEdit", fixCommand)
	}
	d, err := q.document(t.URI)
	if err != nil {
		return "", err
	}
	for _, a := range q.fixes(d, Range{*t.Position, *t.Position}) {
		if a.Title == t.Fix && a.Diagnostics[0].Range.Start == *t.Position {
			q.ask("workspace/applyEdit", map[string]any{"label": a.Title, "edit": a.Edit})
			return a.Title, nil
		}
	}
	return "", errors.New("the fix no longer applies")
}

// actionsAt returns the quick fixes for the diagnostics in a range. If the user asked for
// actions, it adds "why" and "why not" for the tuple at the cursor.
func (q *request) actionsAt(p codeActionParams) ([]codeAction, error) {
	d, err := q.document(p.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	list := []codeAction{}
	wanted := func(kind string) bool {
		return len(p.Context.Only) == 0 || slices.ContainsFunc(p.Context.Only, func(only string) bool {
			return kind == only || strings.HasPrefix(kind, only+".")
		})
	}
	if wanted(quickFix) {
		list = q.fixes(d, p.Range)
	}
	if wanted(repairCommand) && p.Context.TriggerKind != automatic {
		list = append(list, q.repairAction(d, p.Range)...)
	}
	if !wanted(whyKind) || p.Context.TriggerKind == automatic {
		return list, nil
	}
	program := q.validProgram(d.path)
	if program == nil {
		return list, nil
	}
	if tuple := q.tupleAt(d, d.text.offset(p.Range.Start), program.loaded); tuple != "" {
		t := target{URI: d.uri, Tuple: tuple, Show: true}
		list = append(list,
			codeAction{Title: "why does " + tuple + " hold?", Kind: whyKind, Command: &Command{"why", whyCommand, []any{t}}},
			codeAction{Title: "why does " + tuple + " not hold?", Kind: whyKind, Command: &Command{"why not", whyNotCommand, []any{t}}})
	}
	return list, nil
}

// fixes returns the quick fixes whose diagnostic or edits overlap r.
func (q *request) fixes(d *document, r Range) []codeAction {
	list := []codeAction{}
	for _, f := range q.findingsIn(q.Server, d.path) {
		for i, fix := range f.Fixes {
			edits := q.fixEdits(d, fix)
			here := func(e TextEdit) bool { return overlap(e.Range, r) }
			if !overlap(f.shown.Range, r) && !slices.ContainsFunc(edits[d.path], here) {
				continue
			}
			list = append(list, codeAction{
				Title: fix.Title, Kind: quickFix, Diagnostics: []Diagnostic{f.shown}, Edit: q.workspaceEdit(edits),
				IsPreferred: i == 0 && q.client.TextDocument.CodeAction.IsPreferredSupport,
			})
		}
	}
	return list
}

// fixEdits converts a fix to text edits, keyed by file path.
func (q *request) fixEdits(d *document, fix dedalus.Fix) map[string][]TextEdit {
	edits := map[string][]TextEdit{}
	for _, e := range fix.Edits {
		path := q.fileOf(e.Pos, d.path)
		if t := q.text(path, q.enc); t != nil {
			from, to := t.sourceOffset(e.Pos.Line, e.Pos.Column), t.sourceOffset(e.Pos.Line, e.Pos.Column+e.Width)
			edits[path] = append(edits[path], TextEdit{t.between(from, to), e.Text})
		}
	}
	return edits
}

// workspaceEdit wraps edits, keyed by file path, in the format that the client supports.
func (q *request) workspaceEdit(edits map[string][]TextEdit) *WorkspaceEdit {
	w := &WorkspaceEdit{}
	for _, path := range sortedKeys(edits) {
		if !q.client.Workspace.WorkspaceEdit.DocumentChanges {
			if w.Changes == nil {
				w.Changes = map[string][]TextEdit{}
			}
			w.Changes[q.uri(path)] = edits[path]
			continue
		}
		change := textDocumentEdit{versionedTextDocumentIdentifier{URI: q.uri(path)}, edits[path]}
		if d := q.docs[path]; d != nil {
			change.TextDocument.Version = &d.version
		}
		w.DocumentChanges = append(w.DocumentChanges, change)
	}
	return w
}

// overlap reports whether two ranges intersect. Both ends are inclusive.
func overlap(a, b Range) bool {
	return comparePositions(a.Start, b.End) <= 0 && comparePositions(b.Start, a.End) <= 0
}
