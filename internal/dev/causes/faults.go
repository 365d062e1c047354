package causes

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz/scene"
)

// The statements about faults, as a reader finds them in the output. Each captures a round or a duration.
var (
	leavesAt   = regexp.MustCompile(`messages leave[a-z ]* at time (\d+)`)
	resumesAt  = regexp.MustCompile(`resumes at time (\d+)`)
	arrivesAt  = regexp.MustCompile(`(?:delayed until time |again at time |late @|again @)(\d+)`)
	roundsLate = regexp.MustCompile(`(\d+)[\s\x{a0}]rounds?[\s\x{a0}]late`)
)

func stated(statement *regexp.Regexp, text string) (int, bool) {
	match := statement.FindStringSubmatch(text)
	if match == nil {
		return 0, false
	}
	n, err := strconv.Atoi(match[1])
	return n, err == nil
}

// descriptions compares what the list of faults, the cause and the figures state about faults with the run.
func (c *checker) descriptions() {
	prose, labels := wording.Prose{Story: c.Story}, wording.Labeler{Story: c.Story}
	for i, text := range c.Run.Scenario.Describe() {
		c.pause(c.Run.Scenario[i], text)
	}
	for _, s := range c.Story.All() {
		if s.Kind == story.Fault {
			c.pause(s.Faults[0], prose.Actions([]*story.Step{s})[0])
			c.missed(s.Faults[0])
		} else if s.Kind == story.Message {
			c.arrival(s, labels.Fate(s))
		}
	}
	for _, phrase := range slices.Concat(prose.Phrases(c.Story.Moments)...) {
		if strings.HasPrefix(phrase.Text, "the message") {
			c.arrival(phrase.Step, phrase.Text)
		}
		for _, m := range phrase.Received {
			if strings.HasPrefix(phrase.Text, "receives the delayed") && m.Message().Delivery.Time == m.Time+1 {
				c.report("false delay", "%s %s", m.To, phrase.Text)
			}
			if !c.takesStep(m.To, m.Message().Arrives) && c.isRunning(m.To, m.Message().Arrives) {
				c.report("false receipt", "%s at time %d %s", m.To, m.Message().Arrives, phrase.Text)
			}
		}
	}
	c.chartedFaults()
}

// missed checks that an outage names exactly the facts of its node that it keeps from holding.
func (c *checker) missed(outage failure.Fault) {
	if outage.Kind != failure.Outage {
		return
	}
	p, source := c.Run.Program(), c.Run.Program().WithoutFaults()
	want, got := map[string]bool{}, map[string]bool{}
	for _, f := range source.Facts {
		f.Relation, _ = p.Lookup(source.SourceName(f.Relation))
		current, down := c.Run.Scenario.OutageAt(c.Story.Index.NodeOf(f), f.Time)
		if down && current == outage && !c.holds(f) {
			want[p.FormatFact(at(f, 0))] = true
		}
	}
	for _, f := range c.Story.Index.Missed(outage) {
		got[p.FormatFact(at(f, 0))] = true
	}
	if !maps.Equal(got, want) {
		c.report("false miss", "%v misses %v, but the cause names %v", outage, want, got)
	}
}

func (c *checker) arrival(m *story.Step, text string) {
	if time, found := stated(arrivesAt, text); found && time != m.Message().Delivery.Time {
		c.report("false delay", "%s, but it arrives at time %d", text, m.Message().Delivery.Time)
	}
}

func (c *checker) takesStep(node string, time int) bool {
	_, down := c.Run.Scenario.OutageAt(node, time)
	return !down && c.isRunning(node, time) && !c.Story.Index.IsPaused(node, time)
}

// pause checks when the node of a pause resumes, and when the messages in its outbox leave.
func (c *checker) pause(f failure.Fault, text string) {
	if time, found := stated(resumesAt, text); found && !c.takesStep(f.Node, time) {
		c.report("false resumption", "%s", text)
	}
	time, found := stated(leavesAt, text)
	if !found || time >= c.Run.EOT() { // a run has no record of its last messages
		return
	}
	for _, s := range c.Story.All() {
		held := s.Kind == story.Prepare && s.Node == f.Node && s.Time == f.Time
		leaves := func(m eval.Message) bool { return c.is(m, s, time) }
		if held && s.To != "" && !slices.ContainsFunc(c.Run.Messages(), leaves) {
			c.report("false departure", "%s", text)
		}
	}
}

// chartedFaults checks the labels of late messages, and the ends of pauses.
func (c *checker) chartedFaults() {
	for _, it := range c.Chart.Items {
		time, _ := strconv.Atoi(attribute(it, "time"))
		resumes := it.Class == "fault" && strings.HasPrefix(it.Title, "resumes ")
		if resumes && !c.takesStep(attribute(it, "node"), time) {
			c.report("false resumption", "chart: %s", it.Title)
		}
		for _, shape := range it.Shapes {
			text, _ := shape.(scene.Text)
			rounds, found := stated(roundsLate, text.String)
			if found && !c.delays(attribute(it, "sender"), rounds) {
				c.report("false delay", "chart: %s", text.String)
			}
		}
	}
}

// delays reports whether the network delays a message of a node by some rounds.
func (c *checker) delays(sender string, rounds int) bool {
	return slices.ContainsFunc(c.Run.Messages(), func(m eval.Message) bool {
		late := func(d failure.Delivery) bool { return d.Time == m.Sent+1+rounds }
		return m.From.Text() == sender && slices.ContainsFunc(c.Run.Deliveries(m), late)
	})
}
