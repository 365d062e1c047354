package sts

import "testing"

// A controller without routes violates no invariant, so fuzzing does not check this.
func TestRoutesAreShortestPaths(t *testing.T) {
	const ring, hostPort = 5, 1001
	c := controller{switches: map[uint16]*connection{}}
	for i := range uint16(ring) {
		ports := map[uint16]bool{(i+1)%ring + 1: true, (i+ring-1)%ring + 1: true, hostPort: true}
		c.switches[i+1] = &connection{id: i + 1, ports: ports}
	}
	edge := c.switches[1]
	expect := func(want [ring]uint16) {
		t.Helper()
		var got [ring]uint16
		for s, port := range c.nextHops(location{edge, hostPort}) {
			got[s.id-1] = port
		}
		if got != want {
			t.Errorf("output ports %v, want %v", got, want)
		}
	}
	expect([ring]uint16{hostPort, 1, 2, 5, 1})
	edge.ports[2] = false
	expect([ring]uint16{hostPort, 3, 4, 5, 1})
	edge.ports[hostPort] = false
	expect([ring]uint16{})
}
