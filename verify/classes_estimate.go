package verify

import (
	"context"

	"molly/internal/base/meter"
)

// The work of listing one scenario, of comparing it with its renamings, and of one fact or rule
// firing in a concrete run.
const (
	listingWork  = 20
	renamingWork = 200
	firingWork   = 2
)

// enumerationCost estimates the work of the strategy Classes. It refines its estimate only when that
// costs little compared with the work of the symbolic search.
type enumerationCost struct {
	work      meter.Work // a lower bound, until sampled is set
	next      meter.Work // the work of the symbolic search at which to refine it
	scenarios int64      // 0 until counted
	classes   *classes   // nil until found
	sampled   bool
}

// due reports whether the enumeration should start, given the work of the symbolic search so far.
func (c *enumerationCost) due(ctx context.Context, w *World, done meter.Work) bool {
	for !c.sampled && done >= c.next {
		c.refine(ctx, w)
	}
	return c.sampled && done >= c.work/enumerationShare
}

func (c *enumerationCost) refine(ctx context.Context, w *World) {
	const never, listingShare = 1 << 62, 8
	run := firingWork * int64(w.free.Firings()+w.free.Facts())
	switch {
	case c.scenarios == 0:
		n, few := w.options.Spec.CountUpTo(w.options.Nodes, 1<<32-1)
		if !few {
			c.next = never
			return
		}
		c.scenarios = n
		c.next = c.scenarios * listingWork * listingShare
	case c.classes == nil:
		c.classes = newClasses(w.program, w.options)
		c.work = c.scenarios / int64(1+len(c.classes.renamings)) * run
		c.next = c.work / enumerationShare
	default:
		c.work, c.sampled = c.scenarios*(listingWork+run), true
		if len(c.classes.renamings) > 0 {
			c.work = c.scenarios*renamingWork + c.sampleClasses(ctx, w)*run
		}
	}
}

// sampleClasses estimates the number of classes from about a thousand scenarios.
func (c *enumerationCost) sampleClasses(ctx context.Context, w *World) (classes int64) {
	stride, i := c.scenarios/1000|1, int64(0)
	for sc := range w.options.Spec.Each(w.options.Nodes) {
		if i%stride == 0 && c.classes.leads(sc) {
			classes += stride
		}
		i++
		if i%1024 == 0 && ctx.Err() != nil {
			break
		}
	}
	return classes
}
