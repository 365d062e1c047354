package debug

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"

	"molly/internal/base/atomicfile"
	"molly/internal/base/numeral"
	"molly/node"
	"molly/node/session"
	"molly/node/trace"
)

// request is the JSON body of a POST. Which fields apply depends on the endpoint.
type request struct {
	Kind      node.Kind       `json:"kind"` // do
	Item      node.ID         `json:"item"`
	Node      string          `json:"node"`
	To        string          `json:"to"`
	Type      string          `json:"type"`
	Body      json.RawMessage `json:"body"`
	Lost      bool            `json:"lost"`
	State     int             `json:"state"` // travel, name
	Name      string          `json:"name"`
	Condition string          `json:"condition"` // until, break
	Steps     int             `json:"steps"`     // until, random
	Drop      bool            `json:"drop"`      // until
	Group     []string        `json:"group"`     // partition: separate these from all other nodes
	Groups    [][]string      `json:"groups"`    // partition: separate these groups from each other
	Tuple     string          `json:"tuple"`     // why
	File      string          `json:"file"`      // save
	Replace   bool            `json:"replace"`   // save: the user has agreed to replace an earlier trace
}

// response is the result of a POST, or an error message for the user.
type response struct {
	Error string `json:"error,omitempty"`
	Text  string `json:"text,omitempty"`
	Rules any    `json:"rules,omitempty"`
	// Exists means that a save needs the consent of the user, because it would replace a trace.
	Exists bool `json:"exists,omitempty"`
}

// post handles a POST. An invalid request gets an error in the response body, not an HTTP error.
func (s *Server) post(w http.ResponseWriter, r *http.Request, endpoint string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if endpoint == "cancel" {
		s.stopSearch()
		writeJSON(w, response{})
		return
	}
	if s.search != nil {
		writeJSON(w, response{Error: errBusy.Error()})
		return
	}
	if endpoint == "open" {
		writeJSON(w, s.open(r))
		return
	}
	var q request
	if err := json.NewDecoder(r.Body).Decode(&q); err != nil {
		if _, tooLong := errors.AsType[*http.MaxBytesError](err); tooLong {
			err = fmt.Errorf("the body exceeds %d MiB", maxBody>>20)
		}
		writeJSON(w, response{Error: "cannot read the request: " + err.Error()})
		return
	}
	do, ok := requests[endpoint]
	if !ok {
		http.NotFound(w, r)
		return
	}
	reads := endpoint == "why" || endpoint == "rules" || endpoint == "save"
	if !reads {
		s.session.Differs = nil
	}
	out, err := do(s, q)
	if endpoint == "do" || endpoint == "partition" || endpoint == "heal" {
		s.noteStop()
	}
	if err != nil {
		out.Error = err.Error()
	}
	if !reads {
		s.notify()
	}
	writeJSON(w, out)
}

// noteStop ends a group of cuts or heals, which the page shows as one step.
func (s *Server) noteStop() {
	at := s.session.Current
	if s.states[at.Number].Link != nil && !slices.Contains(s.stops, at.Number) {
		s.stops = append(s.stops, at.Number)
	}
}

// requests maps endpoints to their handlers.
var requests = map[string]func(s *Server, q request) (response, error){
	"do": (*Server).do, "travel": (*Server).travel, "name": (*Server).name, "settle": (*Server).settle,
	"random": (*Server).random, "until": (*Server).until, "break": (*Server).setBreak, "partition": (*Server).partition, "heal": (*Server).heal,
	"why": (*Server).why, "rules": (*Server).rules, "save": (*Server).save, "reload": (*Server).reload,
}

// do executes an action.
func (s *Server) do(q request) (out response, err error) {
	a := node.Action{Kind: q.Kind, Item: q.Item, Type: q.Type, Lost: q.Lost}
	if q.Kind.External() {
		if a.Node, err = s.session.System.Index(q.Node); err != nil {
			return out, err
		}
		if q.Kind == node.Cut || q.Kind == node.Heal {
			if a.To, err = s.session.System.Index(q.To); err != nil {
				return out, err
			}
		}
	}
	if _, pending := s.session.World.Lookup(q.Item); q.Item != 0 && !pending {
		return out, errors.New("the message or timer is no longer pending")
	}
	if len(q.Body) > 0 && string(q.Body) != "null" {
		var b bytes.Buffer
		if err := json.Compact(&b, q.Body); err != nil {
			return out, fmt.Errorf("invalid JSON: %w", err)
		}
		a.Body = b.Bytes()
	}
	s.message = ""
	_, err = s.session.Do(a)
	return out, err
}

// travel moves to a visited state.
func (s *Server) travel(q request) (response, error) {
	if q.State < 0 || q.State >= len(s.session.States) {
		return response{}, fmt.Errorf("unknown state %d", q.State)
	}
	s.message = ""
	return response{}, s.session.Travel(s.session.States[q.State])
}

// reload restarts the processes of all nodes, and replays the path.
func (s *Server) reload(request) (response, error) {
	if s.session.System.Reload == nil {
		return response{}, errors.New("the nodes are not processes that the debugger has started")
	}
	s.message = ""
	if err := s.session.Reload(); err != nil {
		return response{}, err
	}
	s.message = "restarted all nodes and replayed " + numeral.Count(s.session.Current.Depth, "step")
	return response{}, nil
}

// name sets or clears the name of a state.
func (s *Server) name(q request) (response, error) {
	if q.State < 0 || q.State >= len(s.session.States) {
		return response{}, fmt.Errorf("unknown state %d", q.State)
	}
	s.session.States[q.State].Name = strings.TrimSpace(q.Name)
	if s.session.States[q.State].Name != "" {
		s.named[q.State] = struct{}{}
	} else {
		delete(s.named, q.State)
	}
	return response{}, nil
}

// maxSteps bounds the steps of settle and random.
const maxSteps = 1000

// settle delivers messages, oldest first, until none is left, a breakpoint holds or an invariant is
// violated.
func (s *Server) settle(request) (response, error) {
	any := func(*node.Item) bool { return true }
	return s.run(maxSteps, func(n int) string { return numeral.Count(n, "message") + " delivered" }, func() *node.Item { return s.session.Oldest(any) })
}

// random delivers messages and fires timers in a random order. The seed depends on the current
// state and the size of the history, so a session is reproducible but a repeated request takes a
// new path.
func (s *Server) random(q request) (response, error) {
	if q.Steps < 1 || q.Steps > maxSteps {
		return response{}, fmt.Errorf("invalid step count %d: expected 1 to %d", q.Steps, maxSteps)
	}
	r := rand.New(rand.NewPCG(uint64(s.session.Current.Number), uint64(len(s.session.States)))) //nolint:gosec // no secret
	return s.run(q.Steps, func(n int) string { return numeral.Count(n, "random step") }, func() *node.Item {
		if can := s.session.World.Enabled(nil); len(can) > 0 {
			return can[r.IntN(len(can))]
		}
		return nil
	})
}

// run takes the steps that next chooses, until it returns nil, a breakpoint holds or an invariant
// is violated. describe words the number of steps taken.
func (s *Server) run(limit int, describe func(n int) string, next func() *node.Item) (response, error) {
	s.message = ""
	watch := s.watch()
	for n := range limit {
		it := next()
		if it == nil {
			s.message = describe(n) + s.unreached()
			return response{}, nil
		}
		a := node.Action{Kind: node.Deliver, Item: it.ID}
		if it.Timer {
			a.Kind = node.Fire
		}
		before := s.session.World.Violation()
		e, err := s.session.Do(a)
		if err != nil {
			return response{}, err
		}
		if e.Violation != nil && before == nil {
			s.message = "stopped at the violation"
			return response{}, nil
		}
		if hit := watch(); hit != "" {
			s.message = "stopped at the breakpoint " + hit
			return response{}, nil
		}
	}
	s.message = describe(limit) + s.unreached()
	return response{}, nil
}

// partition cuts the links between one group and all other nodes, or between several groups. In the
// second case, nodes in no group keep their links.
func (s *Server) partition(q request) (response, error) {
	side := make([]int, len(s.session.System.Nodes)) // 0: in no group
	groups := q.Groups
	if len(groups) == 0 {
		groups = [][]string{q.Group}
	}
	for g, names := range groups {
		for _, name := range names {
			i, err := s.session.System.Index(name)
			if err != nil {
				return response{}, err
			}
			if side[i] != 0 && side[i] != g+1 {
				return response{}, fmt.Errorf("%s is in two groups", name)
			}
			side[i] = g + 1
		}
	}
	return response{}, s.session.Cut(func(a, b int) bool {
		return side[a] != side[b] && (len(groups) == 1 || (side[a] != 0 && side[b] != 0))
	})
}

// heal heals all links.
func (s *Server) heal(request) (response, error) { return response{}, s.session.Heal() }

// why explains a tuple.
func (s *Server) why(q request) (response, error) {
	if s.options.Explain == nil {
		return response{}, fmt.Errorf("%s has no lineage: it is not a Dedalus program", s.session.System.Name)
	}
	explain := s.options.Explain
	if s.opened != nil {
		explain = s.opened.explain
	}
	var b bytes.Buffer
	err := explain(s.session.World, q.Tuple, &b)
	return response{Text: b.String()}, err
}

// rules lists the rules that fired in a node's last step.
func (s *Server) rules(q request) (out response, err error) {
	i, err := s.session.System.Index(q.Node)
	if err != nil {
		return out, err
	}
	if s.options.Rules == nil {
		return out, fmt.Errorf("%s has no rules", s.session.System.Name)
	}
	out.Rules, err = s.options.Rules(s.session.World, i)
	return out, err
}

// save writes the path to a file.
func (s *Server) save(q request) (response, error) {
	if s.options.Save == nil || q.File == "" {
		return response{}, errors.New("a file name is required")
	}
	if s.options.Unsavable != nil {
		return response{}, s.options.Unsavable
	}
	if err := atomicfile.Trace.Check(q.File); err != nil {
		return response{}, err
	}
	if old := atomicfile.Stored(q.File); old != nil && old.Size() > 0 && !q.Replace {
		return response{Error: q.File + " already exists", Exists: true}, nil
	}
	if err := s.options.Save(q.File, s.trace()); err != nil {
		return response{}, err
	}
	return response{Text: "saved as " + q.File}, nil
}

// openedRun is a spec's run in rounds that the session has replayed.
type openedRun struct {
	about   string
	end     *session.State
	explain Explainer
}

// replay replays a trace, and notes whether it is a run in rounds.
func (s *Server) replay(t *trace.Trace) error {
	s.opened = nil
	if err := s.session.Open(t); err != nil || s.options.ExplainRun == nil {
		return err
	}
	if explain := s.options.ExplainRun(t.About); explain != nil {
		s.opened = &openedRun{t.About, s.session.Current, explain}
	}
	return nil
}

// trace returns the current path. A whole run keeps its description, which its explanations need.
func (s *Server) trace() *trace.Trace {
	header := s.options.Header
	if s.opened != nil && s.opened.end == s.session.Current {
		header.About = s.opened.about
	}
	return s.session.Save(header)
}

// Open replays a trace; see session.Session.Open. If the replay diverges, that is not an error: the
// page shows the difference and the state that was reached.
func (s *Server) Open(t *trace.Trace) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.replay(t)
	if differs, ok := errors.AsType[*trace.Difference](err); ok {
		s.message = "cannot replay the whole trace: " + differs.Error()
		return nil
	}
	if err != nil {
		return err
	}
	if bad := s.session.World.Violation(); bad != nil && s.options.Recorded {
		s.verdict = bad.Text
	}
	for _, state := range slices.Backward(s.session.Current.Path()) {
		if s.states[state.Number].Witness {
			return s.session.Travel(state)
		}
	}
	return nil
}

// open replays an uploaded trace.
func (s *Server) open(r *http.Request) response {
	t, err := trace.Read(r.Body)
	if err != nil {
		return response{Error: "cannot open the trace: " + err.Error()}
	}
	s.message, s.session.Differs = "", nil
	err = s.replay(t)
	s.notify()
	if err != nil {
		return response{Error: "cannot open the trace: " + err.Error()}
	}
	return response{}
}
