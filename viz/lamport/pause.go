package lamport

import (
	"fmt"
	"strconv"

	"molly/viz"
	"molly/viz/scene"
)

// pauseLabels returns the fault marks at the starts of the pauses.
func (d *diagram) pauseLabels() (labels []viz.Input) {
	text := "paused"
	if d.Neutral {
		text = "||"
	}
	for _, p := range d.Pauses {
		labels = append(labels, viz.Input{Node: p.Node, Time: max(p.From, d.First), Text: text, Fault: true})
	}
	return labels
}

func (d *diagram) pauseBar(b scene.Box) scene.Shape {
	return scene.Rectangle(b, 1).Filled(scene.White).Drawn(scene.Pen{Colour: d.theme.Bad, Width: 1})
}

// paintPauses draws a hollow bar over the lifeline for the rounds in which a node takes no step.
func (d *diagram) paintPauses() {
	for _, p := range d.Pauses {
		lane, ok := d.lane[p.Node]
		if !ok {
			continue
		}
		bottom := d.departure(d.Last) + 0.9*d.size
		if p.Until <= d.Last {
			bottom = d.at(p.Until) - 0.4*d.size
		}
		x, half := d.x[lane], 0.25*d.size
		bar := scene.Box{X0: x - half, Y0: d.at(p.From) - 0.4*d.size, X1: x + half, Y1: bottom}
		d.add(scene.Item{
			Class: "pause", Title: fmt.Sprintf("%s is paused from %d to %d", p.Node, p.From, p.Until),
			Data: []scene.Attribute{
				{Name: "node", Value: p.Node}, {Name: "time", Value: strconv.Itoa(p.From)},
				{Name: "until", Value: strconv.Itoa(p.Until)},
			},
			Shapes: []scene.Shape{d.pauseBar(bar)},
		})
	}
}
