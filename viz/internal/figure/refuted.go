package figure

import (
	"slices"

	"molly/failure"
	"molly/internal/explain/story"
)

// refutation returns the verdict of a goal's figure if it is a counterexample, unless the author has
// replaced its line. The drawn run reaches the goal, so without marks the figure would look like a success.
func (c *canvas) refutation() *story.Verdict {
	_, replaced := c.Lines["cut"]
	if o := c.words.Outcome; o != nil && o.Verdict != nil && o.Verdict.Counterexample != nil && !replaced {
		return o.Verdict
	}
	return nil
}

// markStrikes writes each fault of the counterexample into the boxes that it hits.
func (c *canvas) markStrikes(boxes []*vertex) {
	verdict := c.refutation()
	if verdict == nil {
		return
	}
	run := verdict.Counterexample
	ofNodes := map[*vertex][]failure.Fault{}
	for _, f := range run.Scenario {
		if v := boxBefore(boxes, f); v != nil && f.Kind.OfNode() {
			ofNodes[v] = append(ofNodes[v], f)
		}
	}
	for _, v := range boxes {
		allFinal := true
		var ofMessages []failure.Fault
		for _, s := range slices.Concat(v.steps, v.equal) {
			faults, isFinal := c.words.Index.Strikes(run, s)
			ofMessages = append(ofMessages, faults...)
			allFinal = allFinal && (isFinal || len(faults) == 0)
		}
		slices.SortFunc(ofMessages, failure.Fault.Compare)
		v.strikes = c.words.Strikes(run, slices.Compact(ofMessages), allFinal, ofNodes[v])
	}
}

// boxBefore returns the last box of a fault's node that is not later than the fault, or else its first
// box, or nil. The boxes are ordered from the latest to the earliest.
func boxBefore(boxes []*vertex, f failure.Fault) (found *vertex) {
	for _, v := range boxes {
		if v.folded == nil && slices.Contains(v.nodes, f.Node) {
			found = v
			if v.time <= f.Time {
				break
			}
		}
	}
	return found
}

// refutationRows returns the rows of a box that refer to the counterexample.
func (c *canvas) refutationRows(v *vertex, width float64) []row {
	text := v.strikes
	if c.isMissed(v) {
		text, width = c.words.Word("reached in this run, but not in the counterexample", "⊥"), c.W-2*c.Em
	}
	if text == "" {
		return nil
	}
	return []row{{Block: c.Wrap(text, true, c.Bad, width, "")}}
}

// isMissed reports whether a box is the goal, and the counterexample lacks it.
func (c *canvas) isMissed(v *vertex) bool {
	verdict := c.refutation()
	return v.nodes == nil && verdict != nil && verdict.Lacks(c.words.Outcome.Tuples)
}
