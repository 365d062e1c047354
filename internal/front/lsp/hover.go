package lsp

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/numeral"
)

// hover describes the token at the cursor.
func (q *request) hover(p positionParams) (*hover, error) {
	d, offset, err := q.at(p)
	if err != nil {
		return nil, err
	}
	_, base := d.text.body()
	f := q.syntax(d.path)
	i := f.TokenAt(offset - base)
	if i < 0 {
		return nil, nil
	}
	s, ok := q.symbolAt(d, offset)
	if t := f.Tokens[i]; t.Type == syntax.Comment && (!ok || s.clause != nil) {
		return q.hoverComment(d, t, offset)
	}
	token, doc := f.Tokens[i], ""
	switch {
	case ok && s.kind == relation:
		token, doc = s.token, q.explainRelation(s)
	case ok && s.kind == variable:
		token, doc = s.token, q.explainVariable(s)
	case ok && s.kind == constant:
		token, doc = s.token, q.explainConstant(s)
	case ok && s.kind == column:
		token, doc = s.token, q.explainColumn(s)
	case ok && s.kind == nodeRole:
		token, doc = s.token, q.explainRole(s)
	case q.includedAt(d, offset) != "":
		doc = q.includedAt(d, offset)
	case token.Type == syntax.Ident && f.ClauseAt(token.Pos.Offset).Tokens[0].Value == "linearizable":
		doc = keywordDocs["linearizable"]
	default:
		doc = keywordDocs[token.Value]
	}
	if doc == "" {
		return nil, nil
	}
	r := q.span(d.path, token)
	return &hover{q.client.TextDocument.Hover.ContentFormat.render(doc), &r}, nil
}

// hoverComment explains a key of a directive or an expectation.
func (q *request) hoverComment(d *document, t syntax.Token, offset int) (*hover, error) {
	_, base := d.text.body()
	if _, ok := settingsOf(t.Value); !ok {
		return nil, nil
	}
	from, to := wordAround(t.Value, offset-base-t.Pos.Offset)
	key, _, _ := strings.Cut(t.Value[from:to], "=")
	doc, ok := settingDocs[key]
	if !ok {
		return nil, nil
	}
	start := t.Pos.Offset + base + from
	r := d.text.between(start, start+to-from)
	return &hover{q.client.TextDocument.Hover.ContentFormat.render("`" + key + "`: " + doc), &r}, nil
}

// wordAround returns the bounds of the whitespace-delimited word at offset.
func wordAround(text string, offset int) (from, to int) {
	offset = min(max(offset, 0), len(text))
	return strings.LastIndexAny(text[:offset], " \t") + 1, offset + strings.IndexAny(text[offset:]+" ", " \t")
}

// validProgram returns the first error-free program that the file belongs to, or nil.
func (q *request) validProgram(path string) *program {
	roots, _ := q.programsOf(path)
	for _, root := range roots {
		if p := q.program(q.Server.ctx, root); p.loaded != nil {
			return p
		}
	}
	return nil
}

// codeBlock formats lines as a Markdown code block.
func codeBlock(lines ...string) string {
	return "```dedalus\n" + strings.Join(lines, "\n") + "\n```\n"
}

// explainRelation describes a relation. For a rule head, it also describes the rule.
func (q *request) explainRelation(s symbol) string {
	if b := q.builtin(s.file, s.name); b != nil {
		return codeBlock(b.Form) + builtinDocs[b.Name]
	}
	var b strings.Builder
	b.WriteString(codeBlock(q.signatureOf(s)))
	if doc := outcomeDocs[s.name]; doc != "" {
		b.WriteString(doc + "\n\n")
	}
	var defined, read []string
	for _, o := range q.allOccurrences(s) {
		if o.defines() {
			defined = append(defined, q.link(o))
		} else if o.role != syntax.RoleStable {
			read = append(read, q.link(o))
		} else if o.clause.Tokens[0].Value == "queue" {
			b.WriteString("Queued by `" + oneLine(o.clause.Tokens) + ";`: a node handles one message of the queue per round.\n\n")
		} else if o.clause.Tokens[0].Value == "transient" {
			b.WriteString("Checked by `" + oneLine(o.clause.Tokens) + ";`: its tuples must not last.\n\n")
		} else if o.clause.Tokens[0].Value == "linearizable" {
			b.WriteString("Part of the property `" + oneLine(o.clause.Tokens) + ";`.\n\n")
		}
	}
	b.WriteString(explainHead(s))
	b.WriteString(linkList("Defined", defined))
	if len(read) > 0 || !slices.Contains(outcomes, s.name) {
		b.WriteString(linkList("Read", read))
	}
	p := q.validProgram(s.file)
	if p == nil {
		return b.String()
	}
	id, ok := p.loaded.Datalog().Lookup(s.name)
	if !ok {
		return b.String()
	}
	if slices.Contains(p.loaded.Datalog().Persistent, id) {
		b.WriteString("Persistent: its tuples carry over to the next round.\n\n")
	}
	run := q.failureFree(p)
	rule := q.ruleOf(p, s)
	if rule == nil {
		b.WriteString(run.holds(id))
		b.WriteString("With an explicit time column:\n" + codeBlock(timed(p, id)...))
		return b.String()
	}
	variants := p.loaded.Datalog().Variants(rule)
	b.WriteString(run.fires(variants))
	var plain []string
	for _, r := range variants {
		if usesHelper(p.loaded.Datalog(), r) {
			return b.String()
		}
		plain = append(plain, rewritten(p, r.ID)...)
	}
	b.WriteString("As plain Datalog:\n" + codeBlock(plain...))
	return b.String()
}

// usesHelper reports whether a rule derives or reads a helper relation, which hovers never show.
func usesHelper(p *datalog.Program, r *datalog.Rule) bool {
	return p.Relations[r.Head.Relation].For != "" || slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && p.Relations[l.Atom.Relation].For != ""
	})
}

// link formats a Markdown link to a symbol's line.
func (q *request) link(s symbol) string {
	if s.isBundled() {
		return fmt.Sprintf("%s:%d", s.file, s.token.Pos.Line)
	}
	return fmt.Sprintf("[%s:%d](%s#L%[2]d)", shortName(s.file), s.token.Pos.Line, q.uri(s.file))
}

// linkList formats links to source locations as one paragraph, truncating a long list.
func linkList(verb string, list []string) string {
	if len(list) == 0 {
		return verb + " nowhere.\n\n"
	}
	const limit = 8
	text := verb + " in " + numeral.Count(len(list), "place") + ": " + strings.Join(list[:min(len(list), limit)], ", ")
	if len(list) > limit {
		text += ", …"
	}
	return text + "\n\n"
}

func shortName(path string) string { return path[strings.LastIndexAny(path, `/\`)+1:] }

// signatureOf formats a relation with its column names and types.
func (q *request) signatureOf(s symbol) string {
	names := q.columns(s)
	if p := q.validProgram(s.file); p != nil {
		if id, ok := p.loaded.Datalog().Lookup(s.name); ok {
			for i, typ := range p.loaded.Datalog().Relations[id].Types {
				if i < len(names) && typ != datalog.Unknown {
					names[i] += ": " + typ.String()
				}
			}
		}
	}
	return s.name + "(" + strings.Join(names, ", ") + ")"
}

// columns returns the declared column names of a relation. By default it names each column after the
// first variable in it, preferring a persistent declaration to heads, and heads to premises.
func (q *request) columns(s symbol) []string {
	if declared := q.declaredColumns(s.file, s.name); declared != nil {
		return declared
	}
	names := persistentColumns(q.allOccurrences(s))
	for _, heads := range []bool{true, false} {
		for _, o := range q.allOccurrences(s) {
			if o.role == syntax.RoleStable || heads != o.defines() {
				continue
			}
			roles := o.clause.Roles()
			for _, a := range atomsOf(o.clause, roles) {
				if a.name != o.index {
					continue
				}
				for i, arg := range a.arguments(o.clause) {
					if i == len(names) {
						names = append(names, "")
					}
					for j := arg.from; j < arg.to && names[i] == ""; j++ {
						if roles[j] == syntax.RoleVariable {
							names[i] = strings.TrimLeft(o.clause.Tokens[j].Value, "_")
						}
					}
				}
			}
		}
	}
	for i, name := range names {
		if name == "" || slices.Contains(names[:i], name) {
			names[i] = fmt.Sprintf("%s%d", cmp.Or(name, "X"), i+1)
		}
	}
	return names
}

// ruleOf returns the rule of p whose head is s, or nil.
func (q *request) ruleOf(p *program, s symbol) *datalog.Rule {
	if s.role != syntax.RoleHead {
		return nil
	}
	rules := p.loaded.Datalog().Rules
	for i := range rules {
		// A head can be rewritten to several rules. The others only prepare the one that derives its tuples.
		purpose := p.loaded.Datalog().Relations[rules[i].Head.Relation].Purpose
		if !purpose.HasTuples() || purpose == datalog.PossibleHelper {
			continue
		}
		if at := rules[i].Pos; at.Line == s.token.Pos.Line && at.Column == s.token.Pos.Column && q.fileOf(at, p.root) == s.file {
			return &rules[i]
		}
	}
	return nil
}

// timed returns a relation's signature in the plain Datalog rewriting, which has a time column,
// followed by the rules that derive it, unless they use helper relations.
func timed(p *program, id datalog.RelID) []string {
	r := p.loaded.Rewritten()
	var columns []string
	for _, typ := range p.loaded.Datalog().Relations[id].Types {
		columns = append(columns, typ.String())
	}
	lines := []string{r.Datalog.Relations[id].Name + "(" + strings.Join(append(columns, "Time"), ", ") + ")"}
	for _, rule := range r.Rules {
		if rule.Source.Head.Relation != id {
			continue
		}
		if usesHelper(p.loaded.Datalog(), rule.Source) {
			return lines[:1]
		}
		lines = append(lines, r.Datalog.FormatRule(&r.Datalog.Rules[rule.Head]))
	}
	const limit = 10
	if len(lines) > limit {
		lines = append(lines[:limit], "// …")
	}
	return lines
}

// rewritten returns the two plain Datalog rules that a rule is rewritten to.
func rewritten(p *program, id int) []string {
	r := p.loaded.Rewritten()
	rule := r.Rules[id]
	return []string{r.Datalog.FormatRule(&r.Datalog.Rules[rule.Body]), r.Datalog.FormatRule(&r.Datalog.Rules[rule.Head])}
}

// explainVariable describes a variable's type and the premise that binds it.
func (q *request) explainVariable(s symbol) string {
	var doc strings.Builder
	doc.WriteString("variable `" + s.name + "`")
	if typ := q.typeOf(s); typ != datalog.Unknown {
		doc.WriteString(": " + typ.String())
	}
	o := binding(q.allOccurrences(s))
	roles := o.clause.Roles()
	for _, a := range atomsOf(o.clause, roles) {
		if a.name < o.index && o.index < a.closed && roles[a.name] != syntax.RoleHead {
			doc.WriteString("\n\nBound by `" + oneLine(o.clause.Tokens[a.name:a.end]) + "`")
		}
	}
	return doc.String()
}

// typeOf returns a variable's type, or Unknown if the program has errors.
func (q *request) typeOf(s symbol) datalog.Type {
	p := q.validProgram(s.file)
	if p == nil {
		return datalog.Unknown
	}
	for i, role := range s.clause.Roles() {
		if role != syntax.RoleHead {
			continue
		}
		head := s
		head.role, head.token = role, s.clause.Tokens[i]
		if rule := q.ruleOf(p, head); rule != nil {
			if v := slices.Index(rule.Vars, s.name); v >= 0 {
				return p.loaded.Datalog().VariableTypes(rule)[v]
			}
		}
	}
	return datalog.Unknown
}

// explainConstant returns a constant's declaration.
func (q *request) explainConstant(s symbol) string {
	for _, o := range q.allOccurrences(s) {
		if o.defines() {
			return codeBlock(oneLine(o.clause.Tokens) + ";")
		}
	}
	return ""
}
