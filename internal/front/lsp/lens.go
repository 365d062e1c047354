package lsp

// codeLenses shows a verdict above each directive and expectation.
func (q *request) codeLenses(p documentParams) ([]codeLens, error) {
	d, err := q.document(p.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	list := []codeLens{}
	for _, j := range q.jobsOf(q.Server, d.path) {
		if j.line == 0 {
			continue // lint results appear as diagnostics
		}
		title := q.verdicts.title(j.key)
		at := d.text.between(d.text.sourceOffset(j.line, 1), d.text.sourceOffset(j.line, len(d.text.content)+1))
		list = append(list, codeLens{at, &Command{title, verifyCommand, []any{
			target{URI: d.uri, Line: &at.Start.Line, Show: true},
		}}})
	}
	return list, nil
}
