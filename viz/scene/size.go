package scene

// Within returns the scene, scaled down if necessary so that no side exceeds a length in points.
func (s *Scene) Within(limit float64) *Scene {
	if longest := max(s.W, s.H); longest > limit {
		return s.Scaled(limit / longest)
	}
	return s
}

// SmallestText returns the smallest font size, or 0 if the scene has no text.
func (s *Scene) SmallestText() float64 {
	smallest := 0.0
	for _, it := range s.Items {
		for _, shape := range it.Shapes {
			if t, ok := shape.(Text); ok && t.String != "" && (smallest == 0 || t.Size < smallest) {
				smallest = t.Size
			}
		}
	}
	return smallest
}
