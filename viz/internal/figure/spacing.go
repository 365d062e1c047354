package figure

import "molly/internal/explain/story"

// leastGap is the distance between the layers of a lineage that has no height to spare, in font sizes.
const leastGap = 1.2

// spacing is the further room that a lineage gives its arrows. The zero value gives none.
type spacing struct {
	stem  float64 // the straight end of an arrow, which holds its head, in font sizes
	slope float64 // the least ratio of an arrow's rise to its horizontal run
}

// spacings lists the roomiest first.
var spacings = []spacing{{stem: 0.8, slope: 0.4}, {stem: 0.6, slope: 0.25}, {stem: 0.45}}

// withRoom spends the spare height of a lineage on its arrows. The steps and their boxes are chosen before,
// so the room displaces nothing.
func withRoom(s *story.Story, f Figure, o Options) Figure {
	limit := o.limit(tallestLineage)
	if f.H >= limit {
		return f
	}
	_, _, perRow := bestLineage(s, f.Steps, o)
	choices := spacings
	if o.brief { // it has many layers, so the most room would fill the page
		choices = spacings[1:]
	}
	for _, o.spacing = range choices {
		if picture, _ := drawLineage(s, f.Steps, o, perRow); picture.H <= limit {
			f.Scene = picture
			break
		}
	}
	return f
}
