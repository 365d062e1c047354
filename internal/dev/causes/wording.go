package causes

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
)

// stores checks that the cause calls a tuple stored only if an @next rule writes it or can keep it.
func (c *checker) stores() {
	for _, s := range c.Story.All() {
		if s.Kind != story.Gain || s.Tuple.Time > s.Time || c.canKeep(s.Tuple.Relation) {
			continue
		}
		text := wording.Prose{Story: c.Story}.Actions([]*story.Step{s})[0]
		if strings.HasPrefix(text, "stores ") && !c.isWrittenDuringPause(s) {
			c.report("false store", "%s at time %d %s", s.Node, s.Time, text)
		}
	}
}

// isWrittenDuringPause reports whether a tuple appears when its node resumes. A helper has kept it.
func (c *checker) isWrittenDuringPause(s *story.Step) bool { return !c.isActive(s.Node, s.Time-1) }

// canKeep reports whether an @next rule of the program without faults reads and writes a relation.
func (c *checker) canKeep(relation datalog.RelID) bool {
	name, source := c.Run.Program().SourceName(relation), c.Run.Program().WithoutFaults()
	reads := func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && source.SourceName(l.Atom.Relation) == name
	}
	return slices.ContainsFunc(source.Rules, func(r datalog.Rule) bool {
		writes := r.Timing == datalog.Inductive && source.SourceName(r.Head.Relation) == name
		return writes && slices.ContainsFunc(r.Body, reads)
	})
}

// locations checks that the label of a box names the node of each tuple that is not at its own node,
// both by default and under templates without columns.
func (c *checker) locations() {
	names, bare := map[string]string{}, map[string]wording.Template{}
	for _, node := range c.Run.Nodes() {
		names[node] = "<" + node + ">"
	}
	for _, r := range c.Run.Program().Relations {
		bare[r.Name] = wording.Template{Texts: []string{r.Name}}
	}
	for _, s := range c.Story.All() {
		if s.Kind == story.Message || s.Kind == story.Fault || s.Kind == story.Timeout {
			continue // an arrow shows its receiver, and the others have no tuple
		}
		tuples := []datalog.Fact{s.Subject()}
		if s.Kind == story.Refusal && s.Guard != nil {
			tuples = append(tuples, s.Guard.Tuple)
		}
		for _, templates := range []map[string]wording.Template{nil, bare} {
			label := wording.Labeler{Story: c.Story, Labels: names, Templates: templates}.Label(s)
			for _, f := range tuples {
				if node := c.Story.Index.NodeOf(f); node != s.Node && !strings.Contains(label, names[node]) {
					c.report("hidden node", "%s at time %d: %q does not name %s", s.Node, s.Time, label, node)
				}
			}
		}
	}
}
