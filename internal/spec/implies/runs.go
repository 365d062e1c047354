package implies

import (
	"cmp"
	"errors"
	"fmt"
	"math"

	"molly/failure"
)

// Unbounded returns the failure model that stands for every EOT and EFF.
func Unbounded(spec failure.Spec) failure.Spec {
	spec.EOT, spec.EFF = 0, 0
	return spec
}

// Covers returns nil if each invariant that can be violated under narrow can be violated under wide.
// A pass under wide then applies to narrow, and a counterexample under narrow implies one under wide.
// Likewise, an invariant that is vacuous under wide is vacuous under narrow.
//
// Either both models are [Unbounded], or neither is. The error names a difference that prevents the
// conclusion, and calls narrow "requested".
func (p Program) Covers(wide, narrow failure.Spec) error {
	switch {
	case wide.EOT != narrow.EOT:
		return differs("EOT", wide.EOT, narrow.EOT)
	case max(wide.EFF, 1) < narrow.EFF:
		// narrow allows faults in rounds in which wide does not.
		return differs("EFF", wide.EFF, narrow.EFF)
	case max(narrow.EFF, 1) < wide.EFF && !p.LaterEFF():
		// Even if wide has the run, it may not count it as a violation.
		return fmt.Errorf("%w, and the bound of a transient relation counts from EFF", differs("EFF", wide.EFF, narrow.EFF))
	case p.Queues && wide.FIFO != narrow.FIFO:
		// Without an order of links, a queue merges some messages that it would otherwise handle twice.
		return errFIFO
	}
	// Emulation may need a later EFF or EOT, so it applies only without bounds.
	if wide.EOT == 0 {
		narrow = p.emulated(wide, narrow)
	}
	return cmp.Or(coversCounts(wide, narrow), coversNetwork(wide, narrow), p.coversLocations(wide, narrow))
}

var errFIFO = errors.New("of that model and the requested one, only one has FIFO links")

func differs(setting string, covered, requested int) error {
	return fmt.Errorf("%s is %d, but %d was requested", setting, covered, requested)
}

// EmulatesLinks reports whether the faults of single messages can stand for all faults of links. They
// cannot under a limit on faults, because one fault of a link affects all messages of a round.
func EmulatesLinks(spec failure.Spec) bool {
	return spec.Async && !spec.Reliable && spec.MaxFaults == 0
}

// emulated returns narrow without the settings whose runs wide produces with other faults, given a
// late enough EFF.
func (p Program) emulated(wide, narrow failure.Spec) failure.Spec {
	// A delay on a FIFO link also holds up later rounds, which takes more delays on another link.
	if !wide.FIFO && wide.MaxFaults == 0 && p.LaterEFF() {
		narrow.FIFO = false
	}
	// A synchronous run is an asynchronous run without faults of single messages.
	if wide.Async && !wide.Reliable {
		narrow.Async = true
	}
	if !EmulatesLinks(wide) {
		return narrow
	}
	narrow.NoLoss = true // wide can lose each message of the link instead
	// An asynchronous network delivers no old message from EFF on, so the run must also be longer.
	if p.LaterEFF() && p.LaterEOT() {
		narrow.Delay = 0
		narrow.Twice = false
	}
	return narrow
}

// coversCounts compares the numeric limits. Each is an upper bound, so raising it removes no run.
func coversCounts(wide, narrow failure.Spec) error {
	lastCrash := func(s failure.Spec) int {
		s.EOT = cmp.Or(s.EOT, math.MaxInt)
		return s.LastCrash()
	}
	if narrow.Crashes == 0 {
		narrow.CrashUntil = 1 // irrelevant without crashes
	}
	for _, bound := range []struct {
		name         string
		wide, narrow int
	}{
		{"Crashes", wide.Crashes, narrow.Crashes},
		{"delay", wide.Delay, narrow.Delay},
		{"restarts", wide.Restarts, narrow.Restarts},
		{"crash-until", lastCrash(wide), lastCrash(narrow)},
		{"pauses", wide.Pauses, narrow.Pauses},
		{"skew", wide.Skew, narrow.Skew},
	} {
		if bound.wide < bound.narrow {
			return differs(bound.name, bound.wide, bound.narrow)
		}
	}
	moreFaults := narrow.MaxFaults == 0 || wide.MaxFaults < narrow.MaxFaults // 0 means no limit
	if wide.MaxFaults > 0 && moreFaults {
		return fmt.Errorf("at most %d faults, but more were requested", wide.MaxFaults)
	}
	return nil
}

// coversNetwork checks that wide has each kind of message fault in narrow, with the same effect.
func coversNetwork(wide, narrow failure.Spec) error {
	// FIFO order changes a run only if a delayed message can hold up later ones.
	orderMatters := narrow.Delay > 0 || narrow.Reliable
	switch {
	case wide.Async != narrow.Async:
		return errors.New("of that model and the requested one, only one has an asynchronous network")
	case wide.Reliable != narrow.Reliable:
		return errors.New("only one network is reliable")
	case wide.NoLoss && !narrow.NoLoss:
		return errors.New("message loss was requested")
	case !wide.Twice && narrow.Twice:
		return errors.New("duplication was requested")
	case wide.FIFO != narrow.FIFO && orderMatters:
		return errFIFO
	}
	return nil
}

// coversLocations checks that each node and link that can fail under narrow can fail under wide.
func (p Program) coversLocations(wide, narrow failure.Spec) error {
	linksFail := narrow.EOT == 0 || narrow.EFF > 1 // a link fault needs a round before EFF
	for _, from := range p.Nodes {
		if narrow.Crashes > 0 && narrow.Crashable.Has(from) && !wide.Crashable.Has(from) {
			return fmt.Errorf("crashes of %s were requested", failure.QuoteNode(from))
		}
		if narrow.Pauses > 0 && narrow.Pausable.Has(from) && !wide.Pausable.Has(from) {
			return fmt.Errorf("pauses of %s were requested", failure.QuoteNode(from))
		}
		for _, to := range p.Nodes {
			if linksFail && from != to && narrow.Lossy.Has(from, to) && !wide.Lossy.Has(from, to) {
				return fmt.Errorf("faults on the link from %s to %s were requested",
					failure.QuoteNode(from), failure.QuoteNode(to))
			}
		}
	}
	return nil
}
