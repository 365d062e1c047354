package engine

import (
	"context"
	"strings"

	"molly/internal/base/nearest"
	"molly/protocols"
)

// Protocol describes a bundled protocol.
type Protocol struct {
	Name  string `json:"name"`  // such as delivery/ack
	File  string `json:"file"`  // the name to pass to the open method
	Title string `json:"title"` // a one-line description
}

// Nothing is the parameter type of a method without parameters.
type Nothing struct{}

// library lists the protocols, sorted by name.
func (*Engine) library(context.Context, Nothing, Tell) ([]Protocol, error) {
	list := []Protocol{}
	for _, p := range protocols.All() {
		list = append(list, Protocol{p.Name, p.File(), p.Title})
	}
	return list, nil
}

// Name is the parameter of the open method: a bundled file.
type Name struct {
	Name string `json:"name"`
}

// Text is the text of a file.
type Text struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// open returns a bundled file. The ".ded" suffix is optional.
func (*Engine) open(_ context.Context, n Name, _ Tell) (Text, error) {
	if text, found := protocols.Text(n.Name); found {
		return Text{strings.TrimSuffix(n.Name, ".ded") + ".ded", text}, nil
	}
	var names []string
	for _, p := range protocols.All() {
		names = append(names, p.Name)
	}
	return Text{}, &Failure{Message: "unknown bundled file " + n.Name + nearest.Question(nearest.Word(n.Name, names))}
}
