package scenes

import (
	"fmt"
	"strings"

	"molly/viz/scene"
)

// misdrawn reports truncated headings, messages that pass behind state boxes, and premises that are
// not below their conclusions. A lineage without the latter has no cycle.
func misdrawn(s *scene.Scene) (faults []string) {
	boxes := map[string]*scene.Node{}
	var changes []*scene.Node
	for _, it := range s.Items {
		if it.Node != nil {
			boxes[it.Node.ID] = it.Node
		}
		if strings.HasPrefix(it.Class, "change") || it.Class == "fold" {
			changes = append(changes, it.Node)
		}
	}
	squeeze := strings.NewReplacer(" ", "", "\n", "").Replace
	for _, it := range s.Items {
		switch {
		case it.Class == "title":
			var drawn strings.Builder
			for _, shape := range it.Shapes {
				drawn.WriteString(shape.(scene.Text).String)
			}
			if squeeze(drawn.String()) != squeeze(it.Title) {
				faults = append(faults, fmt.Sprintf("the heading %q is drawn as %q", it.Title, drawn.String()))
			}
		case it.Edge == nil:
		case strings.HasPrefix(it.Class, "edge"):
			if conclusion, premise := boxes[it.Edge.From], boxes[it.Edge.To]; premise.Box.Y0 < conclusion.Box.Y1 {
				faults = append(faults, fmt.Sprintf("%q is not below %q", premise.Label, conclusion.Label))
			}
		case strings.HasPrefix(it.Class, "message"):
			for _, c := range changes {
				if Crossings(it.Edge.Route, c.Box) > 0 {
					faults = append(faults, fmt.Sprintf("%q hides the message %q", c.Label, it.Title))
				}
			}
		}
	}
	return faults
}

// Crossings counts the segments of a route that pass through a box.
func Crossings(route scene.Path, b scene.Box) (n int) {
	points := route.Flat()
	for i := 1; i < len(points); i++ {
		if b.Meets(points[i-1], points[i]) {
			n++
		}
	}
	return n
}
