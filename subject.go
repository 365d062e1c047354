package molly

import "molly/export/text"

// Subject describes q for package text, which prints results and the commands that reproduce them.
func (q *Question) Subject() text.Subject {
	return text.Subject{
		Files: q.Program.Files, Include: q.Program.Include, Define: q.Program.Define, Own: q.Program.Settings(),
		Program: q.Datalog(), Spec: q.Spec, Nodes: q.Nodes, Outcomes: q.Outcomes,
		Selected: q.Program.Selected(), Unchecked: q.Program.Unchecked(),
	}
}
