package figure

import (
	"fmt"
	"slices"

	"molly/internal/explain/story"
)

// alternatives returns the routes of a goal that a lineage draws beside that of the run.
func (c *canvas) alternatives() []*story.Route {
	if c.routes == 0 {
		return nil
	}
	return c.words.Outcome.Routes[:c.routes]
}

// addRoutes adds the steps that only other routes take to a graph. A route shares the boxes of the
// steps that an earlier one takes too, and joins it at the first of those that depends on its own.
func (c *canvas) addRoutes(g *graph) {
	shared := map[story.Identity]*vertex{}
	for _, s := range c.words.Steps {
		if c.routes > 0 && shared[c.words.Identity(s)] == nil {
			shared[c.words.Identity(s)] = g.boxOf[s] // nil if the step is too remote to be drawn
		}
	}
	for _, r := range c.alternatives() {
		var own, common []*story.Step
		for _, s := range r.Drawn(story.OnChain) {
			v, known := shared[r.Identity(s)]
			if !known {
				g.add(s, s.Time)
				own = append(own, s)
			} else if v != nil {
				g.boxOf[s] = v
				common = append(common, s)
			}
		}
		for _, s := range own {
			shared[r.Identity(s)] = g.boxOf[s]
			g.connect(g.boxOf[s], s.Causes, true)
		}
		if own == nil { // it differs only in steps that are not drawn
			continue
		}
		c.otherRoutesDrawn++
		name := c.words.Route(c.otherRoutesDrawn+1, r)
		g.join(g.root, g.root.time, r.Roots(), own, name)
		for _, s := range common {
			g.join(g.boxOf[s], s.Time, s.Causes, own, name)
		}
	}
}

// join connects a shared box, which a route reaches in some round, to the route's own steps among its causes.
func (g *graph) join(v *vertex, round int, causes []story.Cause, own []*story.Step, route string) {
	for _, l := range story.Links(causes, g.has) {
		to := g.boxOf[l.Step]
		if !slices.Contains(own, l.Step) || to.reaches(v) {
			continue
		}
		l.Absence = false
		v.connect(edge{to: to, kind: v.kindOf(l), fixed: true, joins: true})
		if !slices.Contains(to.routes, route) {
			to.routes = append(to.routes, route)
		}
		v.either = true
		if round != v.time && !slices.Contains(v.otherRounds, round) {
			v.otherRounds = append(v.otherRounds, round)
		}
	}
}

// when writes the rounds in which the routes reach a box.
func (c *canvas) when(v *vertex) string {
	text := fmt.Sprint("@", v.round())
	for _, round := range slices.Sorted(slices.Values(v.otherRounds)) {
		text += fmt.Sprint(c.words.Word("\u00a0or\u00a0", "|"), round)
	}
	if v.isWait() {
		return c.words.Word("at\u00a0end", text)
	}
	return text
}

// routeRows returns the rows that name the routes that end in a box, or state that several meet in it.
func (c *canvas) routeRows(v *vertex, width float64) (rows []row) {
	texts := slices.Clone(v.routes)
	if v.either {
		texts = append(texts, c.words.Word("by either route", "∨"))
	}
	for _, text := range texts {
		rows = append(rows, row{Block: c.Wrap(text, false, c.Soft, width, "")})
	}
	return rows
}
