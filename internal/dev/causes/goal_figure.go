package causes

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"molly"
	"molly/eval"
	"molly/internal/dev/scenes"
	"molly/internal/explain/story"
	"molly/provenance"
	"molly/viz/lineage"
	"molly/viz/scene"
	"molly/viz/view"
)

// Draw draws the lineage of an outcome for a column. A small height folds as much as possible; 0 is
// the default.
func (o *Outcome) Draw(ctx context.Context, judged *molly.Execution, height float64) (err error) {
	goals := []provenance.Goal{{Fact: o.Story.Outcome.Tuples[0]}}
	options := lineage.Options{Width: Column, Height: height, Fold: lineage.Readable}
	subject := view.Subject{Run: judged, Space: view.NoSpace, Conclusion: o.conclusion}
	if o.Lineage, err = subject.Lineage(ctx, goals, options); err != nil {
		return err
	}
	if err := o.Story.Split(ctx); err != nil || o.Story.Panels() == nil {
		return err
	}
	const anyHeight = 1e6 // points
	options.Height = anyHeight
	o.tallest, err = subject.Lineage(ctx, goals, options)
	return err
}

// box is what a reader sees in a box of a lineage. The root has no nodes.
type box struct {
	nodes       []string
	first, last int // its rounds, which differ only if it is folded
	rows        []string
	folded      bool
	again       []int // the rounds in which one of its rows recurs
}

var (
	goalPlace = regexp.MustCompile(`^(.*) @(\d+)(?:–(\d+))?`)
	again     = regexp.MustCompile(`again (?:\d+× in )?@(\d[\d, …–]*)`)
	word      = regexp.MustCompile(`[\pL\d_.?-]+`)
)

func readBox(it scene.Item) box {
	lines := strings.Split(strings.ReplaceAll(it.Node.Label, "\u00a0", " "), "\n")
	if it.Class == "goal root" {
		return box{rows: lines}
	}
	place := goalPlace.FindStringSubmatch(lines[len(lines)-1])
	b := box{nodes: strings.Split(place[1], ", "), rows: lines[:len(lines)-1], folded: it.Class == "step folded"}
	b.first, _ = strconv.Atoi(place[2])
	b.last, _ = strconv.Atoi(cmp.Or(place[3], place[2]))
	for _, rounds := range again.FindAllStringSubmatch(strings.Join(b.rows, "\n"), -1) {
		b.again = append(b.again, readRounds(rounds[1])...)
	}
	return b
}

// readRounds expands a list such as "4, 6", "4–9" or "4, 6, …, 14".
func readRounds(text string) (rounds []int) {
	step := 0 // of the gap before the next number
	for part := range strings.FieldsSeq(strings.NewReplacer(",", "", "–", " – ").Replace(text)) {
		n := len(rounds)
		switch part {
		case "–":
			step = 1
		case "…":
			step = rounds[n-1] - rounds[n-2]
		default:
			last, _ := strconv.Atoi(part)
			for step > 0 && rounds[len(rounds)-1]+step < last {
				rounds = append(rounds, rounds[len(rounds)-1]+step)
			}
			rounds, step = append(rounds, last), 0
		}
	}
	return rounds
}

func hasWord(text, wanted string) bool { return slices.Contains(word.FindAllString(text, -1), wanted) }

// covers reports whether a box is for the node and the round of a step.
func (b box) covers(s *story.Step) bool {
	return slices.Contains(b.nodes, s.Node) && ((b.first <= s.Time && s.Time <= b.last) || slices.Contains(b.again, s.Time))
}

// sends reports whether a box has a row for a message to a node. A folded box names only relations, and
// the relation "" stands for any.
func (b box) sends(relation, to string) bool {
	return slices.ContainsFunc(b.rows, func(row string) bool {
		if b.folded {
			return relation == "" || hasWord(row, relation)
		}
		payload, receivers, isMessage := strings.Cut(row, " → ")
		toEachOther := strings.HasPrefix(receivers, "each other") && slices.Contains(b.nodes, to)
		ofRelation := relation == "" || word.FindString(payload) == relation
		return isMessage && ofRelation && (hasWord(receivers, to) || toEachOther)
	})
}

// drawnGoal checks the lineage of a goal by its text and its edges.
func (c *checker) drawnGoal(ctx context.Context) {
	for _, problem := range scenes.Unreadable(c.Lineage) {
		c.report("unreadable", "lineage: %s", problem)
	}
	boxes := map[string]box{}
	for _, it := range c.Lineage.Items {
		if it.Node != nil {
			boxes[it.Node.ID] = readBox(it)
		}
	}
	var shown []*story.Step
	for _, s := range c.Story.Steps {
		for _, b := range boxes {
			if s.Travels() && b.covers(s) && b.sends(c.Run.Program().SourceName(s.Tuple.Relation), s.To) {
				shown = append(shown, s)
				break
			}
		}
	}
	c.sufficesAlone(ctx, shown)
	c.requests(shown)
	for _, b := range boxes {
		c.receivers(b)
	}
	for _, it := range c.Lineage.Items {
		if it.Edge != nil {
			c.dependency(strings.TrimPrefix(it.Class, "edge "), boxes[it.Edge.From], boxes[it.Edge.To])
		}
	}
}

// sufficesAlone checks that the goal needs only some messages, and those that the lineage marks as omitted.
func (c *checker) sufficesAlone(ctx context.Context, shown []*story.Step) {
	alsoNeeded := ""
	for _, it := range c.Lineage.Items {
		if it.Class == "indirect" {
			_, alsoNeeded, _ = strings.Cut(it.Title, "messages of ")
		}
	}
	shown = slices.DeleteFunc(slices.Clone(shown), func(s *story.Step) bool { return !s.Travels() })
	arrives := func(m eval.Message) bool {
		return m.From == m.To || c.repeats(m, shown) || hasWord(alsoNeeded, c.Run.Program().SourceName(m.Relation))
	}
	if !c.reaches(c.Run.Restricted(ctx, arrives)) {
		c.report("silent omission", "the goal needs messages that are neither drawn nor marked as omitted")
	}
}

// receivers checks that each node of a box sends the message of a row to each receiver of that row.
// One row can stand for many senders, and for more messages than the derivation reads.
func (c *checker) receivers(b box) {
	if b.folded {
		return
	}
	p := c.Run.Program()
	for _, s := range c.Story.Steps {
		if s.Kind != story.Message || s.Time != b.first || !slices.Contains(b.nodes, s.Node) {
			continue
		}
		name := p.SourceName(s.Tuple.Relation)
		for _, from := range b.nodes {
			for _, to := range c.Run.Nodes() {
				isIt := func(m *story.Step) bool {
					return m.Node == from && m.To == to && m.Time == s.Time && m.Tuple.Relation == s.Tuple.Relation
				}
				if from != to && b.sends(name, to) && !slices.ContainsFunc(c.Story.Index.Messages, isIt) {
					c.report("false message", "%s does not send %s to %s at time %d", from, name, to, s.Time)
				}
			}
		}
	}
}

// requests checks that a figure has each message that the rule of a shown message reads.
func (c *checker) requests(shown []*story.Step) {
	for _, reply := range shown {
		for _, request := range c.Story.Basis(reply) {
			if request.Travels() && !slices.Contains(shown, request.Step) {
				c.report("reply without request", "%s at time %d", reply.Node, reply.Time)
			}
		}
	}
}

// dependency checks an edge of state or of a message: a step of its effect reads a step of that kind in its
// cause, with no message between them.
func (c *checker) dependency(kind string, effect, cause box) {
	ofMessage := kind == "message" || kind == "late"
	if kind != "state" && !ofMessage {
		return
	}
	arrivesAt := func(node string) bool {
		return (ofMessage && cause.sends("", node)) || (!ofMessage && slices.Contains(cause.nodes, node))
	}
	if effect.nodes != nil && !slices.ContainsFunc(effect.nodes, arrivesAt) {
		c.report("false edge", "no %s leads from %v to %v", kind, cause, effect)
		return
	}
	isCause := func(s *story.Step) bool {
		if !ofMessage {
			return s.Kind != story.Message && cause.covers(s)
		}
		quorum := []*story.Step{s} // any member of a quorum can take the place of the one that is read
		if r := s.Message().Redundancy; r != nil {
			quorum = r.Group
		}
		return s.Kind == story.Message && slices.ContainsFunc(quorum, cause.covers)
	}
	var read []story.Cause
	if effect.nodes == nil {
		read = c.Story.Roots()
	}
	for _, s := range c.Story.Steps {
		if effect.covers(s) {
			read = append(read, s.Causes...)
		}
	}
	stops := func(s *story.Step) bool { return s.Kind == story.Message || isCause(s) }
	if !slices.ContainsFunc(story.Links(read, stops), func(l story.Link) bool { return isCause(l.Step) }) {
		c.report("false edge", "%v does not depend on %v by %s", effect, cause, kind)
	}
}
