package bdd

import "molly/failure"

// statusTable interns status vectors, which hold the status of every node and input group. Vector
// 0 is the initial one.
type statusTable struct {
	spec     failure.Spec
	nodes    int
	list     []string // the vectors, with one byte per node or input group, and one for the past outages of healthy nodes
	number   map[string]int
	next     map[change]int // caches the results of with
	entities int
}

type change struct {
	vector, entity int
	to             status
}

// impossible stands for a status vector that exceeds the limit on crashes or restarts.
const impossible = -1

func newStatusTable(spec failure.Spec, nodes, entities int) *statusTable {
	first := string(make([]byte, entities+1))
	return &statusTable{
		spec: spec, nodes: nodes, entities: entities, list: []string{first}, number: map[string]int{first: 0},
		next: map[change]int{},
	}
}

func (s *statusTable) of(vector, entity int) status { return status(s.list[vector][entity]) }

// with returns the vector in which one node or input group has a new status, or impossible if that
// exceeds the limit on crashes or restarts.
func (s *statusTable) with(vector, entity int, to status) int {
	if s.of(vector, entity) == to {
		return vector
	}
	known := change{vector, entity, to}
	if next, ok := s.next[known]; ok {
		return next
	}
	changed := []byte(s.list[vector])
	if entity < s.nodes && s.of(vector, entity) == restarted {
		changed[s.entities]++
	}
	changed[entity] = byte(to)
	n, there := s.number[string(changed)]
	switch crashes, outages := s.failures(string(changed)); {
	case crashes+outages > s.spec.Crashes, outages > s.spec.Restarts:
		n = impossible
	case !there:
		n = len(s.list)
		s.number[string(changed)] = n
		s.list = append(s.list, string(changed))
	}
	s.next[known] = n
	return n
}

// failures counts the permanent crashes and the outages of a status vector.
func (s *statusTable) failures(statuses string) (crashes, outages int) {
	for _, b := range []byte(statuses[:s.nodes]) {
		switch status(b) {
		case crashed:
			crashes++
		case isDown, restarted:
			outages++
		}
	}
	return crashes, outages + int(statuses[s.entities])
}
