package mutate

import "slices"

// Body returns the span of a rule's premises.
func (r *Rule) Body() Span {
	return Span{r.File, r.Premises[0].Start, r.Premises[len(r.Premises)-1].End}
}

// DeleteHead removes a rule's head from a clause that has several.
func (r *Rule) DeleteHead() Edit {
	var heads []Span
	for _, other := range r.Shared {
		heads = append(heads, other.Effect)
	}
	return DeleteItem(heads, slices.Index(r.Shared, r))
}

// Disable keeps a rule from firing. Unlike deleting it, this leaves its relation defined.
func (s *Source) Disable(r *Rule) []Edit {
	never := r.Append("0 > 1")
	if len(r.Shared) == 1 {
		return []Edit{never}
	}
	edits, _ := s.Split(r, never)
	return edits
}

// Split applies an edit of a shared body to one head only, by moving that head to a clause of its own.
// It also returns the rule with the position that its head then has.
func (s *Source) Split(r *Rule, e Edit) ([]Edit, *Rule) {
	body, text := r.Body(), s.Files[r.File].Text
	clause := s.Text(r.Effect) + " :- " + text[body.Start:e.Start] + e.Text + text[e.End:body.End] + ";\n"
	moved := *r
	moved.Head.Start = r.Start + r.Head.Start - r.Effect.Start
	return []Edit{{Span{r.File, r.Start, r.Start}, clause}, r.DeleteHead()}, &moved
}

// EditableBody reports whether an edit of a rule's body would leave all properties unchanged. A ghost
// that shares the body only records what the other heads do.
func (roles Roles) EditableBody(r *Rule) bool {
	protocol := func(h *Rule) bool { return !roles.Frozen[h.Head.Name] }
	property := func(h *Rule) bool { return !protocol(h) && !roles.ghosts[h.Head.Name] }
	return slices.ContainsFunc(r.Shared, protocol) && !slices.ContainsFunc(r.Shared, property)
}
