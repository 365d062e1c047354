package guided

// Searches returns the searches of a team that has not begun.
func (t *Team) Searches() (list []*Search) {
	for _, m := range t.members {
		list = append(list, m.search)
	}
	return list
}

// Replay returns the violation that a lenient replay gives, or nil.
func (s *Search) Replay(f Finding) *Finding {
	if c := s.replay(f, f.EOT, leeway{}, nil); c != nil {
		return c.Finding
	}
	return nil
}
