package randprog

import (
	"fmt"

	"molly/dedalus"
)

// ParseTask reads a stored task: a program whose directive states the failure model.
func ParseTask(name, source string) (Task, error) {
	p, diagnostics := dedalus.ParseString(name, source)
	if p == nil {
		return Task{}, fmt.Errorf("%v", diagnostics)
	}
	setting, err := p.Setting(dedalus.Settings{})
	if err != nil {
		return Task{}, err
	}
	if p, err = p.WithChoices(setting); err != nil {
		return Task{}, err
	}
	return Task{Source: source, Program: p.Datalog(), Nodes: setting.Nodes, Spec: setting.Spec}, nil
}
