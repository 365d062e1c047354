package live

// addFault counts a fault that has begun. It has no effect until AddEffect reports one.
func (s *Stats) addFault(f *Input) {
	s.Faults++
	s.Ineffective++
	if _, injected := s.Applied[f.Fault]; !injected {
		s.Applied[f.Fault] = false
	}
}

// AddEffect records that an active fault has changed the run: it has struck a message, a packet, a
// disk operation or a node. The code that makes the change calls it.
func (s *Stats) AddEffect(f *Input) {
	if s.effective[f.ID] {
		return
	}
	if s.effective == nil {
		s.effective = map[int]bool{}
	}
	if s.Applied == nil {
		s.Applied = map[string]bool{}
	}
	s.effective[f.ID], s.Applied[f.Fault] = true, true
	s.Ineffective--
}
