package warn

import (
	"slices"

	"molly/internal/base/meter"
	"molly/verify"
)

// A proof by lemmas can cover any delay, although the user has asked for less. A mistake that needs such a delay is no
// reason to withhold what was asked for, but the result must not claim the rest.

// anyNetworkPart divides the work for mistakes. Late messages make most of them shallow, so a small part finds them.
const anyNetworkPart = 4

// coveredMistakes is [checker.mistakes] for all runs that a result covers. It also reports whether a mistake needs more than
// the user's network.
func (c *checker) coveredMistakes(work meter.Work) (sampled []string, onlyWithDelay bool) {
	if c.Proof == nil || c.Spec.Async || !c.Proof.Extent(c.Program).AnyNetwork {
		sampled, _ = c.mistakes(work) // whatever the limit, the verdict stands
		return sampled, false
	}
	runs := c.Runs
	runs.Proof = new(*c.Proof)
	runs.Proof.Options.Spec = c.Proof.Options.Spec.WithAsync()
	delayed := newChecker(c.ctx, runs)
	_, limit := delayed.mistakes(work / anyNetworkPart)
	c.spent = delayed.spent
	// On an asynchronous network, a part without its header is an error, and has no probe.
	if limit == nil && delayed.found == nil && c.orphanedParts() == nil {
		return nil, false
	}
	sampled, _ = c.mistakes(work)
	for _, w := range delayed.found {
		if !slices.ContainsFunc(c.found, func(known verify.Warning) bool { return known.Code == w.Code }) {
			w.Text, w.Harmless = "outside this failure model, "+w.Text, true
			onlyWithDelay = true
			c.add(w)
		}
	}
	return sampled, onlyWithDelay
}
