package history

// Refutes tries to refute the history of a key by a window, whose start choose selects below a limit.
func (m *Monitor) Refutes(key string, choose func(limit int) int) bool {
	o := m.objects[key]
	return o.refutes(m.model, choose(len(o.ops)))
}
