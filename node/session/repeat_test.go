package session_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"molly/node"
	"molly/node/predicate"
	"molly/node/session"
)

// fickle is a node whose timer does what a test currently wants.
type fickle struct {
	node.Node
	fire  *func(f *fickle) node.Effect
	Value int
}

func (f *fickle) Start(json.RawMessage) node.Effect {
	return node.Effect{Set: []node.Timer{{Type: "t"}}}
}
func (f *fickle) Fire(node.Timer) node.Effect { return (*f.fire)(f) }
func (f *fickle) State() any                  { return map[string]int{"value": f.Value} }

// Each way to repeat a step notices each kind of difference, and keeps both results.
func TestRepeatedStepIsCompared(t *testing.T) {
	differences := map[string]func(f *fickle) node.Effect{
		"the state of a":    func(f *fickle) node.Effect { f.Value++; return node.Effect{} },
		"the failure of a":  func(*fickle) node.Effect { return node.Effect{Broken: errors.New("exited")} },
		"the messages sent": func(*fickle) node.Effect { return node.Effect{Send: []node.Message{{Type: "m"}}} },
		"the notes":         func(*fickle) node.Effect { return node.Effect{Notes: []string{"note"}} },
	}
	ways := map[string]func(x *session.Session, first *session.State) error{
		"do": func(x *session.Session, first *session.State) error {
			if err := x.Travel(first.Parent); err != nil {
				return err
			}
			_, err := x.Do(first.Action)
			return err
		},
		"travel": func(x *session.Session, first *session.State) error {
			return errors.Join(x.Travel(first.Parent), x.Travel(first))
		},
		"reload": func(x *session.Session, _ *session.State) error { return x.Reload() },
		"until": func(x *session.Session, _ *session.State) error {
			p, err := predicate.Parse("a.value == 7", x.System.Nodes)
			if err == nil {
				_, err = x.Until(t.Context(), p, session.Search{MaxDepth: 2})
			}
			return err
		},
	}
	for what, changed := range differences {
		for way, repeat := range ways {
			t.Run(strings.Join([]string{what, way}, "/"), func(t *testing.T) {
				fire := func(*fickle) node.Effect { return node.Effect{} }
				x := begin(t, &node.System{
					Nodes: []string{"a"}, Setup: []node.Action{{Kind: node.Start}}, New: func(int) node.Node { return &fickle{fire: &fire} },
				})
				if _, err := x.Do(node.Action{Kind: node.Fire, Item: x.World.Pending()[0].ID}); err != nil {
					t.Fatal(err)
				}
				first := x.Current
				if err := repeat(x, first); err != nil || x.Current != first || x.Differs != nil {
					t.Fatalf("unchanged node: state %d, difference %v, error %v", x.Current.Number, x.Differs, err)
				}
				fire = changed
				if err := repeat(x, first); err != nil || x.Differs == nil || x.Differs.What != what {
					t.Fatalf("changed node: difference %v, error %v", x.Differs, err)
				}
				second := x.Current
				if second == first || second.Parent != first.Parent || second.Differs == nil {
					t.Errorf("state %d is not a new sibling of state %d", second.Number, first.Number)
				}
				x.Differs = nil
				if err := x.Travel(first); err != nil || x.Current != second || x.Differs == nil {
					t.Errorf("travel to the outdated state: state %d, difference %v, error %v", x.Current.Number, x.Differs, err)
				}
			})
		}
	}
}
