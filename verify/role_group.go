package verify

import "molly/dedalus/datalog"

// A MessageGroup holds a relation's messages on one link that have the same role.
type MessageGroup struct {
	Relation datalog.RelID
	From, To datalog.Value
	Role     Role
	Times    []int // send times
}

// GroupMessages merges messages that differ only in their send time, in order of first occurrence.
func GroupMessages(list []MessageRole) []*MessageGroup {
	var groups []*MessageGroup
	at := map[MessageRole]*MessageGroup{}
	for _, m := range list {
		key := m
		key.Sent = 0
		if at[key] == nil {
			at[key] = &MessageGroup{Relation: m.Relation, From: m.From, To: m.To, Role: m.Role}
			groups = append(groups, at[key])
		}
		at[key].Times = append(at[key].Times, m.Sent)
	}
	return groups
}
