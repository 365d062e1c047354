package lsp

type signatureHelp struct {
	Signatures      []signature `json:"signatures"`
	ActiveSignature int         `json:"activeSignature"`
	ActiveParameter int         `json:"activeParameter"`
}

type signature struct {
	Label      string      `json:"label"`
	Parameters []parameter `json:"parameters"`
}

type parameter struct {
	Label string `json:"label"`
}

// signatures returns the signature of the atom whose arguments contain the cursor.
func (q *request) signatures(p positionParams) (*signatureHelp, error) {
	d, offset, err := q.at(p)
	if err != nil {
		return nil, err
	}
	_, base := d.text.body()
	c := q.syntax(d.path).ClauseAt(offset - base)
	if c == nil {
		return nil, nil
	}
	roles := c.Roles()
	for _, a := range atomsOf(c, roles) {
		if c.Tokens[a.open].Pos.Offset+base >= offset || (a.closed < len(c.Tokens) && c.Tokens[a.closed].Pos.Offset+base < offset) {
			continue
		}
		name := c.Tokens[a.name]
		form := q.signatureOf(symbol{relation, name.Value, roles[a.name], name, d.path, c, a.name})
		if b := q.builtin(d.path, name.Value); b != nil {
			form = b.Form
		} else if q.declared(d.path)[name.Value] == nodeRole {
			form = roleSignature(name.Value)
		}
		help := &signatureHelp{Signatures: []signature{{Label: form}}}
		for _, column := range columnsOf(form) {
			help.Signatures[0].Parameters = append(help.Signatures[0].Parameters, parameter{column})
		}
		declared, active := q.declaredColumns(d.path, name.Value), -1
		for _, arg := range a.arguments(c) {
			active = arg.columnAfter(active, declared)
			if arg.to == a.closed || c.Tokens[arg.to].Pos.Offset+base >= offset {
				break
			}
		}
		help.ActiveParameter = max(0, active)
		return help, nil
	}
	return nil, nil
}
