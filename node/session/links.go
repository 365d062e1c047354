package session

import "molly/node"

// Cut cuts every uncut link for which apart is true.
func (x *Session) Cut(apart func(from, to int) bool) error {
	return x.links(node.Cut, func(a, b int) bool { return !x.World.IsCut(a, b) && apart(a, b) })
}

// Heal heals all links.
func (x *Session) Heal() error { return x.links(node.Heal, x.World.IsCut) }

// links applies an action to the selected links.
func (x *Session) links(kind node.Kind, selected func(from, to int) bool) error {
	for a := range x.System.Nodes {
		for b := range x.System.Nodes {
			if !selected(a, b) {
				continue
			}
			if _, err := x.Do(node.Action{Kind: kind, Node: a, To: b}); err != nil {
				return err
			}
		}
	}
	return nil
}

// Oldest returns the oldest deliverable message that satisfies a filter, or nil.
func (x *Session) Oldest(selected func(*node.Item) bool) *node.Item {
	for _, it := range x.World.Pending() {
		if !it.Timer && selected(it) && x.World.Why(it) == nil {
			return it
		}
	}
	return nil
}
