package conform

import (
	"context"
	"encoding/json"
	"fmt"
	"hash/maphash"
	"slices"
	"strconv"
	"sync"
	"time"

	"molly/dedalus/datalog"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
)

// maxCache is the size in bytes at which a worker is discarded after its execution.
const maxCache = 16 << 20

// worker is a machine with the results of the mapping. One execution uses it at a time.
type worker struct {
	*checker
	ctx     context.Context // of the current execution
	m       *machine.Machine
	rules   []*mapping.Rule
	records map[uint64]*record // by the hash of the datum; a collision only evicts a record
	seed    maphash.Seed
	// inFlight has the messages that the current execution has sent, so that each is encoded once.
	inFlight map[*node.Item]*record
	verdicts *sync.Map // by the digest of a history with a mismatch: its *verdict

	parser mapping.Parser
	mapper mapping.Mapper
	tuples [][]datalog.Value
	usage  []ruleUsage
	size   int
}

func (c *checker) newWorker(rules []*mapping.Rule, verdicts *sync.Map) *worker {
	return &worker{
		checker: c, ctx: context.Background(), m: machine.New(c.spec), rules: rules, verdicts: verdicts,
		records: map[uint64]*record{}, seed: maphash.MakeSeed(), inFlight: map[*node.Item]*record{},
	}
}

func (c *checker) acquire() *worker {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.idle) == 0 {
		return c.newWorker(c.rules, &c.shared)
	}
	w := c.idle[len(c.idle)-1]
	c.idle = c.idle[:len(c.idle)-1]
	return w
}

func (c *checker) release(w *worker) {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(w.inFlight)
	if w.size+w.m.Size() < maxCache {
		c.idle = append(c.idle, w)
	}
}

// datum is a state, message, timer, command or clock reading of the code.
type datum struct {
	source   mapping.Source
	from, to int // nodes of the code; from is only for messages
	kind     string
	body     string // JSON
}

// columns appends the arguments for the rules of a datum to a list. They are valid until the parser
// is used again.
func (c *checker) columns(list []mapping.Value, d datum, p *mapping.Parser) []mapping.Value {
	if d.source == mapping.Message {
		list = append(list, mapping.String(c.names[d.from]))
	}
	list = append(list, mapping.String(c.names[d.to]))
	if d.source.Typed() {
		list = append(list, mapping.String(d.kind))
	}
	return append(list, p.Parse(d.body))
}

// record is a datum as tuples.
type record struct {
	datum
	view    []*machine.Set    // of a state
	packets []*machine.Packet // what its node may receive
	owed    []*machine.Packet // of a message: what its sender must be able to send
	time    *machine.Set      // of a clock reading
	skipped []string          // of a message: the missing values that have cost it a tuple
	usage   []ruleUsage       // of the rules that have found or missed anything
}

type ruleUsage struct {
	rule int
	mapping.Usage
}

// reads reports whether some rule can apply to a type of message, timer or command.
func (w *worker) reads(source mapping.Source, kind string) bool {
	return slices.ContainsFunc(w.rules, func(r *mapping.Rule) bool {
		return r.Source == source && (r.Type == "" || r.Type == kind)
	})
}

func encode(body any) (string, error) {
	var text []byte
	var err error
	if m, ok := body.(json.Marshaler); ok {
		text, err = m.MarshalJSON()
	} else {
		text, err = json.Marshal(body)
	}
	return string(text), err
}

// item returns the record of a message or a timer, or nil if no rule reads it.
func (w *worker) item(it *node.Item) (*record, error) {
	if r := w.inFlight[it]; r != nil {
		delete(w.inFlight, it)
		return r, nil
	}
	d := datum{source: mapping.Message, from: it.From, to: it.To, kind: it.Type}
	if it.Timer {
		d.source = mapping.Timer
	}
	if !w.reads(d.source, d.kind) {
		return nil, nil
	}
	var err error
	if d.body, err = encode(it.Body); err != nil {
		return nil, fmt.Errorf("the body of %s cannot be encoded as JSON: %w", it.Type, err)
	}
	return w.record(d)
}

func (w *worker) record(d datum) (*record, error) {
	hash := maphash.Comparable(w.seed, d)
	if r := w.records[hash]; r != nil && r.datum == d {
		return r, nil
	}
	r := &record{datum: d}
	facts, err := w.facts(r)
	if err != nil {
		return nil, err
	}
	if d.source == mapping.Clock {
		if r.time, err = w.reading(d, facts); err != nil {
			return nil, err
		}
		facts = nil
	}
	r.skipped = w.skipped(r)
	if d.source == mapping.State {
		r.view = make([]*machine.Set, len(w.spec.Observed))
		for i, id := range w.spec.Observed {
			w.tuples = w.tuples[:0]
			for _, f := range facts {
				if f.Relation == id {
					w.tuples = append(w.tuples, f.Args)
				}
			}
			r.view[i] = w.m.SetOf(w.tuples...)
		}
		facts = slices.DeleteFunc(facts, func(f datalog.Fact) bool { return slices.Contains(w.spec.Observed, f.Relation) })
	}
	r.packets = w.m.Packets(facts)
	for _, p := range r.packets {
		if d.source == mapping.Message && w.spec.IsMessage(p.Relation) && !w.maySend[p.Relation] {
			r.owed = append(r.owed, p)
		}
	}
	w.records[hash] = r
	w.size += len(d.body) + 250 + 32*len(r.usage)
	return r, nil
}

// reading returns the only tuple that the clock rules yield.
func (w *worker) reading(d datum, facts []datalog.Fact) (*machine.Set, error) {
	var times *machine.Set
	for _, f := range facts {
		times = w.m.Union(times, w.m.SetOf(f.Args))
	}
	if times.Len() != 1 {
		i := slices.IndexFunc(w.rules, func(r *mapping.Rule) bool { return r.Source == mapping.Clock })
		return nil, fmt.Errorf("%s: the rules for code.clock must give each node one time, but %s has %d at %s ms",
			w.rules[i].Pos, w.names[d.to], times.Len(), d.body)
	}
	return times, nil
}

// time converts the true time, and the clock of a node of the code, to the spec's units.
func (w *worker) time(node int, now, local time.Duration) (machine.Time, error) {
	var sets [2]*machine.Set
	for i, t := range []time.Duration{now, local} {
		if !w.mapped.Clock {
			break
		}
		r, err := w.record(datum{source: mapping.Clock, to: node, body: strconv.FormatInt(t.Milliseconds(), 10)})
		if err != nil {
			return machine.Time{}, err
		}
		sets[i] = r.time
	}
	return machine.Time{Now: sets[0], Local: sets[1]}, nil
}

// skipped describes each rule that lacks a value in a message, unless another rule for the same
// relation covers the message.
func (w *worker) skipped(r *record) (list []string) {
	for _, u := range r.usage {
		rule := w.rules[u.rule]
		covers := func(other ruleUsage) bool {
			return other.rule != u.rule && other.Yielded && w.rules[other.rule].Relation == rule.Relation
		}
		if u.Lacking == nil || slices.ContainsFunc(r.usage, covers) {
			continue
		}
		value := "a value"
		if i := slices.IndexFunc(rule.Names, func(n mapping.Name) bool { return n.Pos == *u.Lacking }); i >= 0 {
			value = strconv.Quote(rule.Names[i].Text)
		}
		list = append(list, fmt.Sprintf("%s without %s (%s)", r.kind, value, u.Lacking.Short()))
	}
	return list
}

// facts applies the rules to the datum of a record. The result is valid until the next call.
func (w *worker) facts(r *record) (facts []datalog.Fact, err error) {
	var buffer [4]mapping.Value
	columns := w.columns(buffer[:0], r.datum, &w.parser)
	here := datalog.String(w.names[r.to])
	w.mapper.Reset()
	w.usage = w.usage[:0]
	for i, rule := range w.rules {
		if rule.Source != r.source {
			continue
		}
		first := len(facts)
		usage, err := w.mapper.Apply(rule, columns)
		facts = w.mapper.Facts
		if err != nil {
			return nil, err
		}
		if usage != (mapping.Usage{}) {
			w.usage = append(w.usage, ruleUsage{i, usage})
		}
		for _, f := range facts[first:] {
			if f.Args[0] == here {
				continue
			}
			owner := "its node"
			if r.source == mapping.Message {
				owner = "the receiver"
			}
			return nil, fmt.Errorf("%s: the first column of %s must be %s, %v",
				rule.Pos, datalog.FormatTuple(w.spec.Program.SourceName(f.Relation), f.Args), owner, here)
		}
	}
	r.usage = slices.Clone(w.usage)
	return facts, nil
}
