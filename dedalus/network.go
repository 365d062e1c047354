package dedalus

import (
	"cmp"
	"fmt"

	"molly/dedalus/syntax"
	"molly/failure"
)

// This file defines the setting async, whose values are yes, no and reliable.

const (
	reliable       = "reliable"
	codeOverridden = "overridden-setting"
)

// network returns the value of async, or "" if it is unset.
func (s *Settings) network() string {
	switch {
	case isTrue(s.Reliable):
		return reliable
	case isTrue(s.Async):
		return "yes"
	case s.Async != nil || s.Reliable != nil:
		return "no"
	}
	return ""
}

func isTrue(b *bool) bool { return b != nil && *b }

func (s *Settings) setNetwork(value string) error {
	if value != "yes" && value != "no" && value != reliable {
		return &ValueError{
			Problem: syntax.Brief(value) + " is not yes, no or reliable",
			Hint:    "write `async=yes`, `async=no` or `async=reliable`",
		}
	}
	s.Async, s.Reliable = new(value != "no"), unlessZero(value == reliable)
	return nil
}

func (s *Settings) useNetwork(spec *failure.Spec) {
	if network := s.network(); network != "" {
		spec.Async, spec.Reliable = network != "no", network == reliable
	}
}

// raisedFor returns the settings of a directive with the bounds under which async=yes, if it is given,
// has every run of the directive's reliable network. That network delivers one round longer, and its
// delay is one fault instead of a loss and an arrival.
func (s Settings) raisedFor(given Settings) (_ Settings, changes []string) {
	if s.network() != reliable || given.network() != "yes" {
		return s, nil
	}
	raise := func(key string, own **int, override *int, to int) {
		if *own != nil && override == nil && to > **own {
			changes = append(changes, fmt.Sprintf("%s is raised from the directive's %d to %d", setName(key), **own, to))
			*own = &to
		}
	}
	if s.EFF != nil && given.EFF == nil && (given.EOT == nil || *given.EOT > *s.EFF) && *s.EFF > 2 {
		raise("eff", &s.EFF, nil, *s.EFF+1)
		raise("eot", &s.EOT, given.EOT, *s.EFF)
	}
	if s.MaxFaults != nil {
		raise("faults", &s.MaxFaults, given.MaxFaults, 2**s.MaxFaults)
	}
	return s, changes
}

// Overridden returns a note for each setting, given or in the directive, that the asynchronous
// network overrides. They are not warnings, so --werror accepts them.
func (p *Program) Overridden(given Settings) (notes Diagnostics) {
	note := func(message, hint string) {
		notes = append(notes, Diagnostic{Severity: Info, Code: codeOverridden, Width: 1, Message: message, Hint: hint})
	}
	own := p.settings
	if cmp.Or(given.network(), own.network()) == "yes" && isTrue(cmp.Or(given.NoLoss, own.NoLoss)) {
		note("async overrides loss=no: an asynchronous network can lose any message before EFF",
			"to deliver every message exactly once, in any order, use async=reliable")
	}
	if given.network() == reliable && given.NoLoss == nil && own.NoLoss != nil && !*own.NoLoss {
		note("async=reliable overrides the directive's loss=yes", "to keep the loss, add --no-loss=no")
	}
	if given.network() == reliable && given.Twice == nil && isTrue(own.Twice) {
		note("async=reliable overrides the directive's twice=yes", "to keep the duplication, add --twice=yes")
	}
	ordered := cmp.Or(given.network(), own.network()) == reliable && isTrue(cmp.Or(given.FIFO, own.FIFO))
	if ordered && given.Delay == nil && own.Delay != nil && *own.Delay > 0 {
		note(fmt.Sprintf("async=reliable with fifo replaces the directive's delay=%d by any delay that ends by EFF", *own.Delay), "")
	}
	_, changes := own.raisedFor(given)
	for _, change := range changes {
		note(change+", so that async=yes includes the runs of async=reliable", "")
	}
	return notes
}
