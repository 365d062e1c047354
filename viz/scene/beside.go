package scene

import "slices"

// Beside returns a scene with b to the right of a, aligned at the top.
func Beside(a, b *Scene, gap float64) *Scene { return joined(a, b, a.W+gap, 0) }

// Below returns a scene with b below a.
func Below(a, b *Scene, gap float64) *Scene { return joined(a, b, 0, a.H+gap) }

// joined prefixes the graph IDs of b, so that they differ from those of a.
func joined(a, b *Scene, dx, dy float64) *Scene {
	const prefix = "r"
	items := Moved(b.Items, dx, dy) // copies the nodes and edges
	for _, it := range items {
		if it.Node != nil {
			it.Node.ID = prefix + it.Node.ID
		}
		if it.Edge != nil {
			it.Edge.From, it.Edge.To = prefix+it.Edge.From, prefix+it.Edge.To
		}
	}
	return &Scene{
		Title: a.Title + " | " + b.Title, Face: a.Face, W: max(a.W, dx+b.W), H: max(a.H, dy+b.H),
		Items: append(slices.Clip(a.Items), items...), Caption: slices.Concat(a.panelCaption(), b.panelCaption()),
		Kinds: slices.Concat(a.Kinds, b.Kinds), Edits: slices.Concat(a.Edits, b.Edits), Uncut: a.Uncut || b.Uncut,
	}
}

// Pair draws two figures side by side if each fits half of the style's width, and otherwise one
// below the other.
func Pair(style Style, first, second func(Style) *Scene) *Scene {
	if style.Width > 0 && style.Size <= 0 {
		style.Size = Legible // otherwise each figure would choose its own size
	}
	gap, half := 1.5*style.Points(), style
	if style.Width > 0 {
		half.Width = max((style.Width-gap)/2, 1)
	}
	// Below this width, labels wrap so much that a stacked pair is easier to read.
	const narrowest = 22
	if style.Width <= 0 || half.Width >= narrowest*style.Points() {
		if a, b := first(half), second(half); style.Width <= 0 || max(a.W, b.W) <= half.Width+0.01 {
			return Beside(a, b, gap)
		}
	}
	return Below(first(style), second(style), gap/2)
}
