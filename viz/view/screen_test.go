package view

import (
	"testing"

	"molly/failure"
)

func TestShortName(t *testing.T) {
	loss := func(time int) failure.Fault {
		return failure.Fault{Kind: failure.Omission, Node: "a", To: "b", Time: time}
	}
	crash := failure.Fault{Kind: failure.Crash, Node: "a", Time: 2}
	input := failure.Fault{Kind: failure.Input, Node: `write("a", "a long value")`, Time: 1, D: 1}
	for want, sc := range map[string]failure.Scenario{
		"failure-free":                         nil,
		"1 input":                              {input},
		"loss a→b at 1, crash a at 2, 1 input": {loss(1), input, crash},
		"2 losses, 1 crash":                    {loss(1), loss(2), crash},
	} {
		if got := ShortName(sc); got != want {
			t.Errorf("%v is called %q, want %q", sc, got, want)
		}
	}
}
