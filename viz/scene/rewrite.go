package scene

// Rewrite replaces every text of a scene, including its tooltips and attributes, but not its graph IDs.
func (s *Scene) Rewrite(replace func(string) string) {
	s.Title = replace(s.Title)
	for i := range s.Caption {
		s.Caption[i].Text = replace(s.Caption[i].Text)
	}
	for i := range s.Items {
		it := &s.Items[i]
		it.Title = replace(it.Title)
		for k := range it.Data {
			it.Data[k].Value = replace(it.Data[k].Value)
		}
		if it.Node != nil {
			it.Node.Label = replace(it.Node.Label)
		}
		if it.Edge != nil {
			it.Edge.Label = replace(it.Edge.Label)
		}
		for k, shape := range it.Shapes {
			if text, ok := shape.(Text); ok {
				text.String = replace(text.String)
				it.Shapes[k] = text
			}
		}
	}
}
