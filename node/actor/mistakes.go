package actor

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"molly/internal/base/deepkey"
)

// blueprint holds what is known about a node's actor type before any handler runs.
type blueprint struct {
	key      deepkey.Key // a key of a new actor's memory, to compare restarted actors with
	opaque   bool        // part of the actor's memory cannot be included in the key
	err      error       // a mistake that invalidates every test
	restart  error       // a mistake in the actor that invalidates tests with restarts
	mistakes []string
}

// inspect looks for mistakes that compile but make handlers or crashes ineffective.
func inspect(create func() Actor) *blueprint {
	first, b := create(), new(blueprint)
	pointer := reflect.TypeOf(first)
	if pointer == nil || pointer.Kind() != reflect.Pointer || pointer.Elem().Kind() != reflect.Struct {
		panic(fmt.Sprintf("actor type %T must be a pointer to a struct", first))
	}
	key, err := deepkey.Of(first)
	b.key, b.opaque = key, err != nil
	b.inspectReceivers(reflect.ValueOf(first).Elem())
	b.inspectMethods(first)
	if same(first, create()) {
		b.err = fmt.Errorf("Config.New returns the same %v twice, so its memory would survive "+
			"a crash: allocate a new actor in each call", pointer)
	}
	return b
}

// same reports whether two actors have the same address. Addresses of empty structs may coincide.
func same(a, b Actor) bool { return a == b && reflect.TypeOf(a).Elem().Size() > 0 }

// inspectReceivers reports handlers with value receivers, whose assignments are lost. They are
// legitimate if the actor has only configuration and references.
func (b *blueprint) inspectReceivers(v reflect.Value) {
	t := v.Type()
	fields := reflect.VisibleFields(t)
	var byValue []string
	for _, name := range []string{"Start", "Message", "Timer", "Command", "Restart"} {
		promoted := slices.ContainsFunc(fields, func(f reflect.StructField) bool {
			_, has := f.Type.MethodByName(name)
			return f.Anonymous && has
		})
		if _, has := t.MethodByName(name); has && !promoted {
			byValue = append(byValue, name)
		}
	}
	for i := 0; i < t.NumField() && byValue != nil; i++ {
		if f := t.Field(i); f.Type.Size() > 0 && v.Field(i).IsZero() {
			problem := fmt.Sprintf("%s has value receivers (%s), which cannot change fields such as %s: "+
				"use the receiver *%[1]s", t.Name(), strings.Join(byValue, ", "), f.Name)
			if f.IsExported() && t.NumMethod() == reflect.PointerTo(t).NumMethod() {
				b.err = fmt.Errorf("%s", problem) // no method can ever set the field, so this is certainly a mistake
				return
			}
			b.mistakes = []string{problem}
		}
	}
}

// inspectMethods reports methods that were probably meant to be optional handlers.
func (b *blueprint) inspectMethods(a Actor) {
	_, restarts := a.(Restarter)
	_, commands := a.(Commander)
	pointer := reflect.TypeOf(a)
	for m := range pointer.Methods() {
		name, lower := pointer.Elem().Name()+"."+m.Name, strings.ToLower(m.Name)
		handler := m.Type.NumIn() == 2 && m.Type.In(1) == reflect.TypeFor[*Context]()
		switch {
		case !restarts && m.Name == "Restart":
			b.restart = fmt.Errorf("%s is never called: its signature must be Restart(*actor.Context)", name)
			b.mistakes = append(b.mistakes, b.restart.Error())
		case !restarts && handler && slices.Contains(restartSynonyms, strings.TrimPrefix(lower, "on")):
			b.mistakes = append(b.mistakes, name+" is not called after a crash; did you mean Restart?")
		case !commands && m.Name == "Command":
			b.mistakes = append(b.mistakes,
				name+" is never called: its signature must be Command(*actor.Context, any)")
		}
	}
}

var restartSynonyms = []string{"restart", "restarted", "recover", "recovery", "reboot", "restore"}

// checkErased returns an error if the replacement for a crashed actor remembers anything. Without
// a Restart method, Start runs and may legitimately reset shared memory.
func (b *blueprint) checkErased(fresh Actor) error {
	if _, ok := fresh.(Restarter); !ok || b.opaque {
		return b.restart
	}
	if key, _ := deepkey.Of(fresh); key != b.key {
		return fmt.Errorf("Config.New returns a different %T after a crash: "+
			"actors must not share maps, slices or pointers that change", fresh)
	}
	return nil
}
