package conform

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/nearest"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
)

// Draft collects the names that the code uses, to begin a mapping with.
type Draft struct {
	file    string
	program *datalog.Program
	roles   []dedalus.Role
	nodes   []string // of the code
	// paths has, by source and type, the type of each path. States have the type "".
	paths [mapping.Command + 1]map[string]map[string]string
}

// NewDraft loads the spec of a draft.
func NewDraft(ctx context.Context, o Options) (*Draft, error) {
	p, err := Load(ctx, o)
	if err != nil {
		return nil, err
	}
	d := &Draft{file: o.File, program: p.Datalog(), roles: p.Roles()}
	for i := range d.paths {
		d.paths[i] = map[string]map[string]string{}
	}
	return d, nil
}

// Check implements node.Oracle. It only records the event.
func (d *Draft) Check(w *node.World, e *node.Event) *node.Violation {
	add := func(source mapping.Source, kind, variable string, body any) {
		if d.paths[source][kind] == nil {
			d.paths[source][kind] = map[string]string{}
		}
		text, _ := encode(body) // a body without JSON has no paths
		value := mapping.Parse(text)
		value.Paths(variable, w.System.Nodes, func(path, noun string) { d.paths[source][kind][path] = noun })
	}
	if e.Node < 0 || w.Status(e.Node) != node.Up {
		return nil
	}
	d.nodes = w.System.Nodes
	add(mapping.State, "", "S", w.VisibleState(e.Node))
	for _, it := range e.Sent {
		add(mapping.Message, it.Type, "M", it.Body)
	}
	for _, it := range e.Set {
		add(mapping.Timer, it.Type, "M", it.Body)
	}
	if e.Kind == node.Command {
		add(mapping.Command, e.Type, "M", e.Body)
	}
	return nil
}

// String returns a mapping that lists the code's names, and has a rule in a comment for each
// relation that can be observed.
func (d *Draft) String() string {
	var b strings.Builder
	for _, r := range d.roles {
		if slices.ContainsFunc(r.Nodes, func(name string) bool { return !slices.Contains(d.nodes, name) }) {
			fmt.Fprintf(&b, "// molly: role=%s=<nodes>\n", r.Name)
		}
	}
	fmt.Fprintf(&b, "include %q;\n\n// The code, on the nodes %s\n", d.file, strings.Join(d.nodes, ", "))
	for source, types := range d.paths {
		for _, kind := range slices.Sorted(maps.Keys(types)) {
			var fields []string
			for _, path := range slices.Sorted(maps.Keys(types[kind])) {
				fields = append(fields, path+" "+types[kind][path])
			}
			line := fmt.Sprintf("//   %s: %s", atom(mapping.Source(source), kind), strings.Join(fields, ", "))
			b.WriteString(strings.TrimSuffix(line, ": ") + "\n")
		}
	}
	const advice = "uncomment the rules, replace each <placeholder>, and check the guesses"
	titles := []string{"State", "Messages", "Inputs"}
	for kind, title := range titles {
		rules := d.rules(machine.Kind(kind))
		if rules != nil {
			fmt.Fprintf(&b, "\n// %s of the spec: %s\n// %s\n", title, advice, strings.Join(rules, "\n// "))
		}
	}
	if p := d.program; p.LocalTime != "" || (p.Now != datalog.NoRelation && p.Relations[p.Now].For == "") {
		fmt.Fprintf(&b, "\n// The spec's clock, in milliseconds: set its durations with --spec-define\n// %s\n",
			mapping.ClockRule(p))
	}
	return b.String()
}

func atom(source mapping.Source, kind string) string {
	switch source {
	case mapping.State:
		return "code.state(N, S)"
	case mapping.Message:
		return fmt.Sprintf("code.message(From, N, %q, M)", kind)
	}
	return fmt.Sprintf("%v(N, %q, M)", source, kind)
}

// rules returns a template for each relation of a kind. Of the state, it lists what nodes store.
func (d *Draft) rules(kind machine.Kind) (list []string) {
	p := d.program
	for i, r := range p.Relations {
		id := datalog.RelID(i)
		fits := machine.KindOf(p, id) == kind
		if kind == machine.StateKind {
			fits = isStored(p, r.Name) && machine.KindOf(p, id) != machine.InputKind
		}
		if r.For != "" || r.Ghost || !fits {
			continue
		}
		source, codeType := d.guessSource(kind, r.Name)
		args := []string{"N"}
		for column := 1; column < r.Arity(); column++ {
			args = append(args, d.guessColumn(id, column, d.paths[source][codeType]))
		}
		body := atom(source, codeType)
		if kind == machine.StateKind && r.Arity() == 1 {
			body += ", " + guessCondition(r.Name, d.paths[source][codeType])
		}
		list = append(list, fmt.Sprintf("observe %s(%s) :- %s;", r.Name, strings.Join(args, ", "), body))
	}
	return list
}

// isStored reports whether an @next rule derives a relation.
func isStored(p *datalog.Program, name string) bool {
	return slices.ContainsFunc(p.Rules, func(r datalog.Rule) bool {
		head := &p.Relations[r.Head.Relation]
		return r.Timing == datalog.Inductive && (head.Name == name || (head.Purpose == datalog.StoredHelper && head.For == name))
	})
}

// guessCondition returns a test of the Boolean field named like a relation, or else a placeholder.
func guessCondition(name string, paths map[string]string) string {
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		if strings.EqualFold(path, "S."+name) && paths[path] == "Boolean" {
			return path + " == true"
		}
	}
	return "<condition>"
}

// guessSource returns the message, timer or command whose type resembles a relation's name.
func (d *Draft) guessSource(kind machine.Kind, name string) (mapping.Source, string) {
	sources := [][]mapping.Source{{mapping.State}, {mapping.Message}, {mapping.Timer, mapping.Command}}[kind]
	for _, source := range sources {
		types := slices.Sorted(maps.Keys(d.paths[source]))
		if source == mapping.State {
			return source, ""
		} else if slices.Contains(types, name) {
			return source, name
		} else if near := nearest.Typo(strings.ReplaceAll(name, "_", ""), types); near != "" {
			return source, near
		}
	}
	return sources[0], "<type>"
}

// guessColumn returns the path that is named like a column or its relation, or else a placeholder.
func (d *Draft) guessColumn(id datalog.RelID, column int, paths map[string]string) string {
	r := &d.program.Relations[id]
	name := d.columnName(id, column)
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		field := strings.TrimSuffix(strings.TrimSuffix(path[min(2, len(path)):], "[I]"), "[K]")
		named := strings.EqualFold(field, name) || (r.Arity() == 2 && strings.EqualFold(field, r.Name))
		if named && paths[path] == r.Types[column].String() {
			return path
		}
	}
	return strings.Replace(fmt.Sprintf("<%s %v>", name, r.Types[column]), "< ", "<", 1)
}

// columnName returns the declared name of a column, or its variable in some head, or "".
func (d *Draft) columnName(id datalog.RelID, column int) string {
	p := d.program
	if names := p.Relations[id].Columns; names != nil {
		return names[column]
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		if p.Delivered(r.Head.Relation) == id && r.Head.Args[column].Term.Kind == datalog.Variable {
			return r.Vars[r.Head.Args[column].Term.Var]
		}
	}
	return ""
}
