package debug

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"molly/node"
	"molly/node/session"
	"molly/node/trace"
)

// view is the state of the page.
type view struct {
	Title     string         `json:"title"`
	Order     string         `json:"order"`
	Version   int            `json:"version"`
	Nodes     []nodeView     `json:"nodes"`
	Current   int            `json:"current"`
	Begun     int            `json:"begun"`
	States    []stateView    `json:"states"` // from number Since on; earlier states never change, except for their names
	Since     int            `json:"since"`
	Names     map[int]string `json:"names"` // of all states that have one
	Cuts      [][2]string    `json:"cuts"`
	Violation string         `json:"violation,omitempty"`
	Message   string         `json:"message,omitempty"`
	Search    *searchView    `json:"search,omitempty"`
	Breaks    []string       `json:"breaks"`
	Commands  []string       `json:"commands"`
	Explains  bool           `json:"explains"`
	Saves     bool           `json:"saves"`
	Recorded  bool           `json:"recorded,omitempty"`
	Stops     []int          `json:"stops,omitempty"` // the states that end a group of cuts or heals

	Tip     int             `json:"tip"`               // the end of the branch through Current that was visited last
	Tuple   string          `json:"tuple,omitempty"`   // the tuple that the violation of a Dedalus program names
	Differs *differenceView `json:"differs,omitempty"` // the first step that the last request repeated with another result
	Reloads bool            `json:"reloads"`           // the nodes are processes that can be restarted
	Changed string          `json:"changed,omitempty"` // a Dedalus file that has changed since it was loaded
}

// differenceView is the difference between two results of one step.
type differenceView struct {
	Step   int    `json:"step"`
	What   string `json:"what"`
	Before string `json:"before"`
	Now    string `json:"now"`
}

func newDifference(d *trace.Difference) *differenceView {
	if d == nil {
		return nil
	}
	text := func(value string) string { return cmp.Or(unescape(headline(value)), "none") }
	return &differenceView{Step: d.N, What: d.What, Before: text(d.Recorded), Now: text(d.Now)}
}

// silenced is a Dedalus node, which can crash as in a spec's run: it still takes steps, but sends nothing.
type silenced interface{ Silenced() bool }

type nodeView struct {
	Name   string          `json:"name"`
	Status string          `json:"status"`
	Broken string          `json:"broken,omitempty"`
	State  json.RawMessage `json:"state"`
	Before json.RawMessage `json:"before,omitempty"` // for the node that took the last step: its previous state
	Moved  bool            `json:"moved"`
	Items  []itemView      `json:"items"`

	Editable bool   `json:"editable"`
	Log      string `json:"log,omitempty"` // the end of its standard error
	// Changed is a file of its code that has changed since its process started.
	Changed string `json:"changed,omitempty"`
}

type itemView struct {
	ID    node.ID         `json:"id"`
	Timer bool            `json:"timer"`
	From  string          `json:"from"`
	Type  string          `json:"type"`
	Body  json.RawMessage `json:"body,omitempty"`
	Waits string          `json:"waits,omitempty"` // why it cannot be delivered now
	Cause int             `json:"cause"`

	Summary  string `json:"summary,omitempty"` // the start of the body
	Editable bool   `json:"editable"`
}

// stateView is a state of the history and the event that led to it, for the tree and the diagram.
// It is immutable.
type stateView struct {
	N       int      `json:"n"`
	Parent  int      `json:"parent"` // -1 for the root
	Depth   int      `json:"depth"`
	Text    string   `json:"text"`
	Kind    string   `json:"kind"`
	Type    string   `json:"type,omitempty"`
	Node    int      `json:"node"`  // the node at which it happened, or -1
	From    int      `json:"from"`  // the sender of the message, or -1
	Cause   int      `json:"cause"` // the path index of the event that created the item, or -1
	Notes   []string `json:"notes,omitempty"`
	Bad     string   `json:"bad,omitempty"`
	Broken  string   `json:"broken,omitempty"`
	Failure string   `json:"failure,omitempty"` // the headline of Broken
	Stop    bool     `json:"stop,omitempty"`    // a breakpoint held when the state was first seen

	Summary string   `json:"summary,omitempty"` // the start of the message body
	Ops     []string `json:"ops,omitempty"`     // client operations invoked or completed
	Clock   string   `json:"clock,omitempty"`   // the time of a Dedalus tick or of a recorded event
	Gained  []string `json:"gained,omitempty"`  // new persistent tuples of a Dedalus node
	Link    []string `json:"link,omitempty"`    // the sender and receiver of a link that is cut or healed
	Witness bool     `json:"witness,omitempty"` // see Options
	Related bool     `json:"related,omitempty"`

	Differs *differenceView `json:"differs,omitempty"` // from the result that the same step had before
}

// eventView holds the details of an event on the current path, which the page loads on demand.
type eventView struct {
	Body  json.RawMessage `json:"body,omitempty"`
	After json.RawMessage `json:"after,omitempty"`
}

type searchView struct {
	Condition  string `json:"condition"`
	Depth      int    `json:"depth"`
	Executions int    `json:"executions"`
}

// view returns the page's state, with the history from state number since on. While a search owns
// the session, it returns the state from before the search. s.mu must be held.
func (s *Server) view(since int) *view {
	v := s.shown
	if s.search == nil {
		v = s.currentView()
		s.shown = v
	}
	w := *v
	w.Version = s.version
	if s.search != nil {
		w.Search = &searchView{s.search.condition, s.search.depth, s.search.executions}
	}
	if since > 0 && since <= len(w.States) {
		w.Since, w.States = since, w.States[since:]
	}
	return &w
}

// currentView builds the view of the session. No search may be running.
func (s *Server) currentView() *view {
	x := s.session
	w := x.World
	v := &view{
		Title: s.options.Title, Order: x.System.Order.String(), Current: x.Current.Number, Begun: x.Begun.Number,
		Message: s.message, Cuts: [][2]string{}, Breaks: []string{}, Commands: s.options.Commands, Explains: s.options.Explain != nil, Saves: s.options.Save != nil,
		States: s.states, Names: map[int]string{}, Recorded: s.options.Recorded,
		Stops: s.stops, Violation: s.verdict, Differs: newDifference(x.Differs), Reloads: x.System.Reload != nil, Changed: s.changedSource(),
	}
	for st := x.Current; st != nil; st = st.Next {
		v.Tip = st.Number
	}
	for n := range s.named {
		v.Names[n] = x.States[n].Name
	}
	moved := -1
	if x.Current.Parent != nil {
		moved = x.Current.Node
	}
	for i, name := range x.System.Nodes {
		n := nodeView{Name: name, Status: w.Status(i).String(), State: encode(w.State(i)), Moved: i == moved, Items: []itemView{}}
		_, n.Editable = w.Node(i).(node.Editor)
		n.Log, n.Changed = logOf(w.Node(i)), changedFile(w.Node(i))
		if d, ok := w.Node(i).(silenced); ok && d.Silenced() && w.Status(i) == node.Up {
			n.Status = "crashed"
		}
		if err := w.Broken(i); err != nil {
			n.Broken = err.Error()
		}
		if n.Moved {
			n.Before = s.before(x.Current)
		}
		v.Nodes = append(v.Nodes, n)
	}
	for _, it := range w.Pending() {
		item := itemView{ID: it.ID, Timer: it.Timer, From: x.System.Nodes[it.From], Type: it.Type, Cause: it.Cause}
		isTick := it.Timer && v.Explains
		item.Editable = x.System.Decode != nil && !isTick
		if it.Body != nil {
			item.Body = encode(it.Body)
			item.Summary = summarize(item.Body)
		}
		if why := w.Why(it); why != nil {
			item.Waits = why.Error()
		}
		v.Nodes[it.To].Items = append(v.Nodes[it.To].Items, item)
	}
	for a, from := range x.System.Nodes {
		for b, to := range x.System.Nodes {
			if w.IsCut(a, b) {
				v.Cuts = append(v.Cuts, [2]string{from, to})
			}
		}
	}
	if bad := w.Violation(); bad != nil {
		v.Violation = bad.Text
		if slices.ContainsFunc(w.Events(), func(e *node.Event) bool { return e.Violation == bad && e.Broken != nil }) {
			v.Violation = headline(bad.Text) // the node's column has the whole log
		}
		if v.Explains {
			v.Tuple = strings.TrimPrefix(bad.Fingerprint, "no ")
		}
	}
	for _, b := range s.breaks {
		v.Breaks = append(v.Breaks, b.text)
	}
	return v
}

// before returns the previous state of the node that took a step.
func (s *Server) before(now *session.State) json.RawMessage {
	for st := now.Parent; st != nil; st = st.Parent {
		if st.Node == now.Node {
			return st.NodeState()
		}
	}
	return nil
}

// addState records the view of a new state. The world must be in that state.
func (s *Server) addState(st *session.State, e *node.Event) {
	v := s.state(st, e)
	if e.Node >= 0 && (s.options.Recorded || (s.options.Explain != nil && e.Kind == node.Fire)) {
		v.Clock, v.Gained = clock(st.NodeState()), gained(s.before(st), st.NodeState())
	}
	v.Stop = slices.ContainsFunc(s.breaks, func(b breakpoint) bool { return b.holds(s.session.World) })
	s.states = append(s.states, v)
}

func (s *Server) state(st *session.State, e *node.Event) stateView {
	v := stateView{
		N: st.Number, Parent: st.Parent.Number, Depth: st.Depth, Text: unescape(trace.Words(s.session.System.Nodes, e)),
		Kind: e.Kind.String(), Type: st.Type, Node: e.Node, From: -1, Cause: e.Cause, Broken: st.Broken, Differs: newDifference(st.Differs),
	}
	for _, note := range e.Notes {
		v.Notes = append(v.Notes, unescape(note))
	}
	v.Witness = slices.Contains(s.options.Witnesses, st.Depth-1)
	v.Related = slices.Contains(s.options.Related, st.Depth-1)
	if names := s.session.System.Nodes; e.Kind == node.Cut || e.Kind == node.Heal {
		v.Link = []string{names[e.Action.Node], names[e.Action.To]}
	}
	for _, op := range e.Ops {
		v.Ops = append(v.Ops, abbreviate(unescape(op.String())))
	}
	if e.Item != nil {
		v.Node = e.Item.To
		if e.Item.Body != nil {
			v.Summary = summarize(encode(e.Item.Body))
		}
		if !e.Item.Timer {
			v.From = e.Item.From
		}
	} else if v.Node < 0 {
		v.Node = e.Action.Node
	}
	if st.Broken != "" {
		v.Failure = headline(st.Broken)
	}
	if e.Violation != nil {
		v.Bad = e.Violation.Text
	}
	return v
}

// event returns the details of the event that led to a state on the current path.
func (s *Server) event(state int) (v eventView, err error) {
	x := s.session
	if state <= 0 || state >= len(x.States) {
		return v, fmt.Errorf("no event leads to state %d", state)
	}
	st := x.States[state]
	events := x.World.Events()
	if st.Depth > len(events) || x.Current.Path()[st.Depth-1] != st {
		return v, fmt.Errorf("state %d is on another branch", state)
	}
	e := events[st.Depth-1]
	v.After, v.Body = st.NodeState(), e.Body
	if e.Item != nil && e.Kind != node.Change && e.Item.Body != nil {
		v.Body = encode(e.Item.Body)
	}
	return v, nil
}
