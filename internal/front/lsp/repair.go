package lsp

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/internal/output/text"
	"molly/verify/repair"
)

// messageAction is a button of window/showMessageRequest.
type messageAction struct {
	Title string `json:"title"`
}

// repairAction offers the search for repairs on a document's directive. The search takes seconds,
// so it is a command and runs only if the user selects it.
func (q *request) repairAction(d *document, r Range) []codeAction {
	program := q.validProgram(d.path)
	if program == nil {
		return nil
	}
	at := program.loaded.Settings().Pos
	if !at.IsValid() || q.fileOf(at, program.root) != d.path || d.text.row(r.Start.Line) != at.Line {
		return nil
	}
	command := &Command{"repair", repairCommand, []any{target{URI: d.uri, Show: true, Offer: true}}}
	return []codeAction{{Title: "search for a repair", Kind: repairCommand, Command: command}}
}

// repair returns what "molly repair" prints. With offer, it also lets the user apply a suggestion.
func (q *request) repair(t target) (string, error) {
	ask, d, err := q.question(t.URI)
	if err != nil {
		return "", err
	}
	r, err := ask.Repair(q.ctx, repair.Options{})
	if err != nil {
		return "", err
	}
	if t.Offer && q.client.Workspace.ApplyEdit && len(r.Suggestions) > 0 {
		q.spawn(func() { q.offer(d, r.Suggestions) })
	}
	var b bytes.Buffer
	err = text.Repair(&b, text.Style{}, ask.Subject(), r)
	return b.String(), err
}

// offer asks which suggestion to apply, and has the client apply it.
func (q *request) offer(d *document, list []repair.Suggestion) {
	var actions []messageAction
	for _, s := range list {
		actions = append(actions, messageAction{s.Title})
	}
	var chosen messageAction
	question := map[string]any{"type": messageInfo, "message": "Apply a repair?", "actions": actions}
	if q.conn.Call(q.Server.ctx, "window/showMessageRequest", question, &chosen) != nil {
		return
	}
	i := slices.Index(actions, chosen)
	if i < 0 {
		return
	}
	q.Server.mu.Lock()
	now := &request{q.Server, q.current, q.Server.ctx}
	q.Server.mu.Unlock()
	change := list[i].Change
	path := q.fileOf(list[i].Pos, d.path)
	before, current := q.text(path, q.enc), now.text(path, q.enc)
	if isBundled(list[i].Pos.File) || before == nil || current == nil || current.content != before.content {
		q.notify("window/showMessage", messageParams{messageError, change.File + " has changed or is not editable"})
		return
	}
	// Replace only the lines that differ.
	old, edited := slices.Collect(strings.Lines(change.Before)), slices.Collect(strings.Lines(change.After))
	first := 0
	for first < min(len(old), len(edited))-1 && old[first] == edited[first] {
		first++
	}
	for len(old) > first+1 && len(edited) > first+1 && old[len(old)-1] == edited[len(edited)-1] {
		old, edited = old[:len(old)-1], edited[:len(edited)-1]
	}
	last := strings.TrimSuffix(old[len(old)-1], "\n")
	edit := TextEdit{
		current.between(current.sourceOffset(first+1, 1), current.sourceOffset(len(old), utf8.RuneCountInString(last)+1)),
		strings.TrimSuffix(strings.Join(edited[first:], ""), "\n"),
	}
	q.ask("workspace/applyEdit", map[string]any{"label": chosen.Title, "edit": now.workspaceEdit(map[string][]TextEdit{path: {edit}})})
}
