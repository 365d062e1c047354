package cause

import "molly/internal/explain/wording"

// textWidth lets a cause fit in 120 columns if it is indented by two.
const textWidth = 118

// Text is [Cause.Write] as plain text of the default width.
func (c *Cause) Text() string {
	page := &wording.Page{Width: textWidth}
	c.Write(page)
	return page.String()
}

// Write writes the default explanation of the violation: one line for each node and round in which
// something happens, what a stuck run waits for, and the conflict. Of a long run it has only a slice,
// which includes every fault and input, and the history of each value that it reads.
func (c *Cause) Write(page *wording.Page) {
	wording.Cause(c.Story, c.verdict(), page)
	for _, note := range newTimeline(c).notes() {
		page.Line(note)
	}
}

func (c *Cause) verdict() string {
	violated := c.Story.Violated
	verdict, conflict := c.tuple(violated.Fact), c.Conflict
	if !violated.Holds {
		verdict += " fails"
	} else if c.Story.Transient != nil {
		verdict, conflict = verdict+" still holds", conflict[1:]
	}
	if c.shortfall() != "" || len(conflict) > 1 || (len(conflict) == 1 && !conflict[0].Equal(violated.Fact)) {
		verdict += ": " + c.conflictText(conflict)
	}
	return verdict
}
