package live

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// strayReply is the key of Stats.Deviations for messages that answer no request.
const strayReply = "stray"

// receiveAtClient handles a node's message to a client. Maelstrom's clients discard everything but
// the awaited reply. Late and repeated replies are normal, but any other message is a mistake, and
// may be the reason for a timeout.
func (r *run) receiveAtClient(c *client, m *message) {
	tap(r.Tap.Received, m.line)
	if id := m.InReplyTo; id == nil || *id < 1 || *id > c.lastID {
		text := fmt.Sprintf("%s discarded a message from %s, because it has no in_reply_to with the "+
			"msg_id of a request: %.200s", c.name, m.Src, m.Body)
		r.trace.Stats.addDeviation(strayReply, text)
		return
	}
	if !r.started && r.speaksMaelstrom() { // a program has one function that writes envelopes
		r.checkEnvelope(m)
	}
	if (c.pending == nil || *m.InReplyTo != c.lastID) && m.Type != "error" {
		r.intake[r.index[m.Src]].late = true
	}
	r.resolve(c, *m.InReplyTo, m.Body)
}

// speaksMaelstrom reports whether the nodes are programs that Maelstrom could run too.
func (r *run) speaksMaelstrom() bool { return r.Cluster == "" && !r.OpenFlow() }

// checkEnvelope warns of an envelope that Maelstrom rejects.
func (r *run) checkEnvelope(m *message) {
	var fields map[string]json.RawMessage
	_ = json.Unmarshal(m.line, &fields) // it has been parsed
	problem := ""
	if fields["src"] == nil {
		problem = `field "src" is missing`
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if !slices.Contains([]string{"id", "src", "dest", "body"}, name) {
			problem = fmt.Sprintf("field %.40q is not allowed outside the body", name)
		}
	}
	if problem != "" {
		text := fmt.Sprintf("Maelstrom rejects the messages of %s, because %s", m.Src, problem)
		r.trace.Stats.addDeviation("envelope", text)
	}
}

// checkSchema warns of a successful reply to a request of type f that Maelstrom rejects.
func (r *run) checkSchema(node int, f string, reply json.RawMessage) {
	kind := f + "_ok"
	if !r.speaksMaelstrom() || r.trace.Stats.Deviations[kind] != "" {
		return
	}
	if err := r.workload.CheckSchema(f, reply); err != nil {
		text := fmt.Sprintf("Maelstrom rejects the %s of %s, because %v", kind, r.names[node], err)
		r.trace.Stats.addDeviation(kind, text)
	}
}

// addDeviation keeps the first example of each kind.
func (s *Stats) addDeviation(kind, example string) {
	if s.Deviations == nil {
		s.Deviations = map[string]string{}
	}
	if s.Deviations[kind] == "" {
		s.Deviations[kind] = example
	}
}

// DeviationNotes describes the deviations from Maelstrom's protocol.
func (s Stats) DeviationNotes() (notes []string) {
	for _, kind := range slices.Sorted(maps.Keys(s.Deviations)) {
		notes = append(notes, "warning: "+s.Deviations[kind])
	}
	return notes
}
