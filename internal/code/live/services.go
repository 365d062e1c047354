package live

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"

	"molly/history"
	"molly/internal/code/live/workload"
)

// Services lists the built-in services that nodes can address.
var Services = []string{"lin-kv", "seq-kv", "lww-kv", "lin-tso"}

// StoreKey returns the key that a request to a service names, or "" for another event.
func (e Event) StoreKey() string {
	var request struct{ Key json.RawMessage }
	if !slices.Contains(Services, e.To) || json.Unmarshal(e.Body, &request) != nil {
		return ""
	}
	return string(canonical(request.Key))
}

// Request maps the Send event of a service's answer to that of the request.
func (t *Trace) Request(answer int) (request int, ok bool) {
	if answer == 0 || !slices.Contains(Services, t.Events[answer].Node) {
		return 0, false
	}
	delivery := t.Events[answer-1] // a service answers at once
	return delivery.Ref, delivery.Kind == Deliver
}

// staleVersions is how many versions of its store seq-kv keeps.
const staleVersions = 32

// A cell is a version of a key. The zero cell is a missing key.
type cell struct {
	value history.Value
	time  int
}

// Stores is the state of the Services.
type Stores struct {
	random    *rand.Rand
	timestamp int
	linear    map[history.Value]history.Value

	versions map[history.Value][]cell // of seq-kv, oldest first
	newest   int
	observed map[string]int // by caller
	// stale is not nil during a round of final reads. It has the callers and keys that seq-kv has
	// served since the round began.
	stale map[[3]string]bool
	// staleByType also distinguishes the types of requests in stale, so that a cas that changes nothing
	// does not refresh a stale read by luck.
	staleByType bool

	replicas [3]map[history.Value]cell // of lww-kv
	clock    int
}

// NewStores returns empty stores.
func NewStores(seed uint64) *Stores {
	return &Stores{
		random: rand.New(rand.NewPCG(seed, 1)), linear: map[history.Value]history.Value{},
		versions: map[history.Value][]cell{}, observed: map[string]int{},
		replicas: [3]map[history.Value]cell{{}, {}, {}},
	}
}

// BeStale begins or ends a round of final reads, in which seq-kv is as stale as it may be.
func (s *Stores) BeStale(stale bool) {
	s.stale = nil
	if stale {
		s.stale = map[[3]string]bool{}
	}
}

// Serve answers a request to one of the Services, and reports whether it has used an old version of
// the key.
func (s *Stores) Serve(request Envelope) (answer Envelope, stale bool) {
	body, stale := s.handle(request.Dest, request.Src, request.Body)
	if id := ParseHead(request.Body).ID; id != nil {
		body["in_reply_to"] = id
	}
	return Envelope{request.Dest, request.Src, encode(body)}, stale
}

type reply = map[string]any

func errorReply(code int, format string, args ...any) reply {
	return reply{"type": "error", "code": code, "text": fmt.Sprintf(format, args...)}
}

type kvRequest struct {
	Type                 string
	Key, Value, From, To json.RawMessage
	Create               bool `json:"create_if_not_exists"`
}

func canonical(text json.RawMessage) history.Value {
	v, _ := history.Canonical(text) // part of a parsed message
	return v
}

// apply returns the reply and the key's next value. The empty value is a missing key.
func (q kvRequest) apply(current history.Value) (reply, history.Value) {
	ok := reply{"type": q.Type + "_ok"}
	switch {
	case q.Type == history.Write:
		return ok, canonical(q.Value)
	case q.Type == history.CAS && (current == canonical(q.From) || (current == "" && q.Create)):
		return ok, canonical(q.To)
	case current == "":
		return errorReply(workload.KeyDoesNotExist, "key does not exist"), current
	case q.Type == history.CAS:
		return errorReply(workload.PreconditionFailed, "the value is %.80s", current), current
	}
	ok["value"] = json.RawMessage(current)
	return ok, current
}

func (s *Stores) handle(service, caller string, body json.RawMessage) (out reply, stale bool) {
	var q kvRequest
	if err := json.Unmarshal(body, &q); err != nil {
		return errorReply(workload.MalformedRequest, "%v", err), false
	}
	key := canonical(q.Key)
	switch {
	case service == "lin-tso" && q.Type == "ts":
		s.timestamp++
		return reply{"type": "ts_ok", "ts": s.timestamp - 1}, false
	case service == "lin-tso" || (q.Type != history.Read && q.Type != history.Write && q.Type != history.CAS):
		return errorReply(workload.NotSupported, "%s does not support %q", service, q.Type), false
	case q.Key == nil:
		return errorReply(workload.MalformedRequest, "the request has no key"), false
	case service == "seq-kv":
		return s.sequential(caller, key, q)
	case service == "lww-kv":
		return s.lastWriteWins(key, q)
	}
	out, s.linear[key] = q.apply(s.linear[key])
	return out, false
}

// sequential answers from a random version that the caller has not passed, unless the request
// would change that version.
func (s *Stores) sequential(caller string, key history.Value, q kvRequest) (out reply, stale bool) {
	cells := s.versions[key]
	at := func(version int) (v history.Value) {
		for _, c := range cells {
			if c.time <= version {
				v = c.value
			}
		}
		return v
	}
	oldest := max(s.observed[caller], s.newest-staleVersions+1)
	version := oldest + s.random.IntN(s.newest-oldest+1)
	// The first request of a final read gets the oldest legal version. Otherwise a program that
	// ignores staleness would pass by luck, or because the read is repeated.
	request := [3]string{caller, string(key)}
	if s.staleByType {
		request[2] = q.Type
	}
	if s.stale != nil && !s.stale[request] {
		version, s.stale[request] = oldest, true
	}
	out, next := q.apply(at(version))
	if next != at(version) {
		out, next = q.apply(at(s.newest))
		s.newest++
		version = s.newest
		s.versions[key] = append(cells[max(0, len(cells)-staleVersions):], cell{next, version})
	}
	s.observed[caller] = version
	return out, at(version) != at(s.newest)
}

// lastWriteWins lets a random replica answer, after one random exchange of the key.
func (s *Stores) lastWriteWins(key history.Value, q kvRequest) (out reply, stale bool) {
	pick := func() map[history.Value]cell { return s.replicas[s.random.IntN(len(s.replicas))] }
	if from, to := pick(), pick(); from[key].time > to[key].time {
		to[key] = from[key]
	}
	replica := pick()
	q.Create = false
	out, next := q.apply(replica[key].value)
	if next != replica[key].value || q.Type == history.Write {
		s.clock++
		replica[key] = cell{next, s.clock}
	}
	for _, other := range s.replicas {
		stale = stale || (other[key].time > replica[key].time && other[key].value != next)
	}
	return out, stale
}
