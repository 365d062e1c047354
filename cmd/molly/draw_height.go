package main

import (
	"cmp"
	"fmt"
	"sort"

	"molly"
	"molly/internal/front/cli"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// remedies lists the flags that may reduce a figure to --height. draw returns nil on failure.
func (f *drawFlags) remedies(figure *scene.Scene, how molly.Picture, eot int, draw func(molly.Picture) *scene.Scene) []cli.Remedy {
	height := f.figure.Height.Points
	list := cli.StyleRemedies(how.Diagram.Style, figure, height, func(style scene.Style) *scene.Scene {
		styled := how
		styled.Diagram.Style, styled.Lineage.Style = style, style
		return draw(styled)
	})
	add := func(flag string, how molly.Picture) {
		list = append(list, cli.Remedy{Flag: flag, Draw: func() *scene.Scene { return draw(how) }})
	}
	if f.lineage.goal != "" && !f.charted() {
		if how.Lineage.Fold > 0 {
			how.Lineage.Fold, how.Lineage.Rules = max(min(how.Lineage.Fold, lineage.Readable)/4, 1), true
			add(fmt.Sprint("--fold ", how.Lineage.Fold), how)
		}
		return list
	}
	if !how.Diagram.Strong && f.style != "outline" {
		strong := how
		strong.Diagram.Strong, strong.AllMessages = true, false
		add("--only lineage", strong)
	}
	// The latest rounds that fit.
	first, last := max(f.times.First, 1)+1, cmp.Or(f.times.Last, lastTime(figure), eot)
	from := func(time int) molly.Picture {
		late := how
		late.Diagram.Times, late.Diagram.Every = [2]int{time, last}, false
		return late
	}
	first += sort.Search(last-first, func(i int) bool {
		s := draw(from(first + i))
		return s != nil && s.H <= height
	})
	if first < last {
		add(fmt.Sprintf("--times %d..%d", first, last), from(first))
	}
	return list
}

// lastTime returns the last time on the axis of a space-time diagram.
func lastTime(figure *scene.Scene) (last int) {
	for _, it := range figure.Items {
		if it.Class == "time" {
			fmt.Sscan(it.Data[0].Value, &last)
		}
	}
	return last
}
