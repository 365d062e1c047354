package reduce

import (
	"fmt"

	"molly/node"
	"molly/node/trace"
)

// checkpoint is the state of a reduction at one time. Later work does not change it.
type checkpoint struct {
	result    Result
	events    []*node.Event // of the best execution
	externals int
}

func (r *reduction) checkpoint() *checkpoint {
	c := &checkpoint{r.result, r.events, externals(r.best)}
	c.result.Violation = r.violation()
	return c
}

// reportReduced passes a new best execution to Options.Reduced, unless the reduction is about to return it.
func (r *reduction) reportReduced() {
	if c := r.latest.Load(); r.options.Reduced != nil && c != r.reported && !r.stopped() {
		r.reported = c
		r.options.Reduced(c.interrupted(r.original).Trace)
	}
}

// header returns the header for the best execution of an original trace.
func (c *checkpoint) header(original *trace.Trace) trace.Header {
	h := original.Header
	h.About = fmt.Sprintf("%s: minimized from %d to %d events (external: %d to %d) in %d executions",
		c.result.Violation.Summary(), len(original.Records), len(c.events), countExternal(original),
		c.externals, c.result.Executions)
	return h
}

// interrupted returns the result of a reduction that ends here. It runs no node.
func (c *checkpoint) interrupted(original *trace.Trace) *Result {
	r := c.result
	r.Ending, r.Trace = Interrupted, &trace.Trace{Header: c.header(original)}
	for _, e := range c.events {
		r.Trace.Records = append(r.Trace.Records, trace.RecordOf(original.Nodes, e))
	}
	return &r
}
