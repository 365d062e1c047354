package primarybackup

import (
	"slices"

	"molly/node/actor"
)

// Monitor is the view server. It declares a server dead, perhaps wrongly, if no ping arrives
// between two of its timers.
type Monitor struct {
	View  View     `molly:"stable"`
	Acked bool     `molly:"stable"` // the primary has acknowledged the view, so it may change
	Heard []string // the servers that pinged since the last timer
}

// Start sets the failure detector's timer.
func (m *Monitor) Start(c *actor.Context) { c.Set("watch") }

// Message handles a ping.
func (m *Monitor) Message(c *actor.Context, from string, message any) {
	ping, ok := message.(Ping)
	if !ok {
		return
	}
	if !slices.Contains(m.Heard, from) {
		m.Heard = append(m.Heard, from)
	}
	switch {
	case m.View.Number == 0:
		m.View = View{Number: 1, Primary: from}
	case ping.Number == 0 && m.Acked && from == m.View.Primary:
		m.failed(true)
	case ping.Number == 0 && m.Acked && from == m.View.Backup:
		m.failed(false)
	case from == m.View.Primary && ping.Number == m.View.Number:
		m.Acked = true
	}
	m.fill()
	c.Send(from, Current{m.View})
}

// Timer removes a server that has not pinged from the view.
func (m *Monitor) Timer(c *actor.Context, _ string) {
	switch {
	case !m.Acked:
	case !slices.Contains(m.Heard, m.View.Primary):
		m.failed(true)
	case m.View.Backup != "" && !slices.Contains(m.Heard, m.View.Backup):
		m.failed(false)
	}
	m.fill()
	m.Heard = nil
	c.Set("watch")
}

// failed starts a view without the primary or the backup. A primary without a backup cannot be
// replaced, because only it has the data.
func (m *Monitor) failed(primary bool) {
	next := View{Number: m.View.Number + 1, Primary: m.View.Primary}
	if primary {
		if m.View.Backup == "" {
			return
		}
		next.Primary = m.View.Backup
	}
	m.View, m.Acked = next, false
}

// fill starts a view with a backup, if there is none and another server is alive.
func (m *Monitor) fill() {
	if !m.Acked || m.View.Backup != "" {
		return
	}
	for _, name := range m.Heard {
		if name != m.View.Primary {
			m.View, m.Acked = View{m.View.Number + 1, m.View.Primary, name}, false
			return
		}
	}
}
