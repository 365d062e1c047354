package actor

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"time"

	"molly/node"
)

// actor adapts an Actor to node.Node.
type actor struct {
	system    *system
	blueprint *blueprint
	name      string
	content   json.RawMessage
	it        Actor
	storage   storage
	seed      uint64 // the random seed of the current step
	now       time.Duration
	context   Context // reused, because it would be a quarter of the bytes that a step allocates
}

var _ node.Editor = (*actor)(nil)

func newActor(s *system, i int) *actor {
	name := s.config.Nodes[i]
	b, it := s.blueprints[i](), s.config.New(name)
	return &actor{system: s, blueprint: b, name: name, it: it, storage: storageOf(reflect.TypeOf(it))}
}

// Of returns the actor of node i, for use in invariant checkers.
func Of[T Actor](w *node.World, i int) T { return w.Node(i).(*actor).it.(T) }

func (a *actor) step(do func(c *Context)) node.Effect {
	c := &a.context
	*c = Context{n: a}
	do(c)
	c.effect.Err = a.storage.check(reflect.ValueOf(a.it))
	return c.effect
}

func (a *actor) Seed(seed uint64) { a.seed = seed }

// Memory implements node.Inspectable.
func (a *actor) Memory() any { return a.it }

func (a *actor) StableState() any {
	state := a.State()
	if text, ok := state.(json.RawMessage); ok {
		return a.storage.view(text)
	}
	return state
}

func (a *actor) Start(content json.RawMessage) node.Effect {
	a.content = content
	e := a.step(a.it.Start)
	e.Err, e.Mistakes = cmp.Or(a.blueprint.err, e.Err), append(e.Mistakes, a.blueprint.mistakes...)
	return e
}

func (a *actor) Deliver(from int, m node.Message) node.Effect {
	message, err := m.Body.(*body).read()
	if err != nil {
		panic(fmt.Sprintf("a message %s that cannot be read: %v", m.Type, err))
	}
	return a.step(func(c *Context) { a.it.Message(c, a.system.config.Nodes[from], message) })
}

func (a *actor) Fire(t node.Timer) node.Effect {
	return a.step(func(c *Context) { a.it.Timer(c, t.Type) })
}

func (a *actor) Command(kind string, body json.RawMessage) node.Effect {
	taker, ok := a.it.(Commander)
	if !ok {
		return node.Effect{Rejected: errors.New(a.name + " does not accept commands")}
	}
	command, err := a.system.commands.decode(kind, body)
	if err != nil {
		return node.Effect{Rejected: fmt.Errorf("invalid command %s: %w", kind, err)}
	}
	return a.step(func(c *Context) { taker.Command(c, command) })
}

func (a *actor) Restart(lost bool) node.Effect {
	old := reflect.ValueOf(a.it).Elem()
	a.it = a.system.config.New(a.name)
	if err := a.blueprint.checkErased(a.it); err != nil {
		return node.Effect{Err: err}
	}
	if !lost {
		a.storage.restore(reflect.ValueOf(a.it), old)
	}
	if r, ok := a.it.(Restarter); ok {
		return a.step(r.Restart)
	}
	return a.step(a.it.Start)
}

func (a *actor) State() any {
	text, err := json.Marshal(a.it)
	if err != nil {
		return node.InvalidState(err.Error())
	}
	return json.RawMessage(text)
}

func (a *actor) SetState(state json.RawMessage) error {
	fresh := a.system.config.New(a.name)
	for v, i := reflect.ValueOf(fresh).Elem(), 0; i < v.NumField(); i++ {
		if v.Type().Field(i).IsExported() {
			v.Field(i).SetZero() // fields missing from the JSON become zero, not their initial values
		}
	}
	if err := json.Unmarshal(state, fresh); err != nil {
		return err
	}
	a.it = fresh
	return nil
}

// Read returns the message of a pending item if it is a T, for use in invariant checkers.
func Read[T any](it *node.Item) (message T, ok bool) {
	b, ok := it.Body.(*body)
	if !ok || b.kind.of != reflect.TypeFor[T]() {
		return message, false
	}
	read, err := b.read()
	if err != nil {
		return message, false
	}
	return read.(T), true
}
