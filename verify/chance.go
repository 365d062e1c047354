package verify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"

	"molly/failure"
	"molly/internal/bdd"
)

// Chance is the probability of a violation, assuming independent faults.
type Chance struct {
	Violating  *big.Float // P(admissible and violating)
	Admissible *big.Float // P(admissible)
	// Quotient is P(violating | admissible), or 0 if Admissible is 0.
	Quotient *big.Float
}

var errNoRates = errors.New("pauses, clock faults, lost writes, declared faults and the faults of an asynchronous network " +
	"have no rates: omit the probabilities to count scenarios instead")

// chance computes the probabilities of the admissible and of the violating scenarios. It fails only
// with the context's error.
func (t *Tally) chance(ctx context.Context, rates bdd.Rates) (Chance, error) {
	if t.Spec.AllowsDeclared() {
		return Chance{}, errNoRates
	}
	violating, err := t.Function.Probability(ctx, rates)
	if err != nil {
		return Chance{}, err
	}
	c := Chance{violating, bdd.Admissible(t.Spec, t.Nodes, rates), new(big.Float)}
	if c.Admissible.Sign() > 0 {
		c.Quotient.Quo(c.Violating, c.Admissible)
	}
	return c, nil
}

// Rates holds fault probabilities (see bdd.Rates) as decimal text, such as 0.01, or "" if unset.
type Rates struct{ Loss, Crash, Late, Copy, Restart string }

// ChanceAt is the probability of a violation at given rates.
type ChanceAt struct {
	// Rates has the crash rate and the rates of the fault kinds that the failure model allows. The
	// others are "".
	Rates
	Chance
}

// Curve computes the probability of a violation at each loss rate, with the other rates fixed.
// Unset rates are 0. It fails if a rate is not a number or its fault kind is disabled, or with the
// context's error.
func (t *Tally) Curve(ctx context.Context, losses []string, rates Rates) ([]ChanceAt, error) {
	var list []ChanceAt
	for _, loss := range losses {
		rates.Loss = loss
		written, exact, err := rates.parse(t.Spec)
		if err != nil {
			return nil, err
		}
		c, err := t.chance(ctx, exact)
		if err != nil {
			return nil, err
		}
		list = append(list, ChanceAt{written, c})
	}
	return list, nil
}

// parse parses the rates of the fault kinds that spec allows.
func (r Rates) parse(spec failure.Spec) (written Rates, exact bdd.Rates, err error) {
	if spec.Async && r.Loss+r.Late+r.Copy != "" {
		return Rates{}, bdd.Rates{}, errNoRates
	}
	for _, rate := range []struct {
		text       string
		allowed    bool
		impossible string
		written    *string
		exact      **big.Rat
	}{
		{r.Loss, !spec.NoLoss, "message loss is disabled, so a loss rate does not apply", &written.Loss, &exact.Loss},
		{r.Crash, true, "", &written.Crash, &exact.Crash},
		{r.Late, spec.Delay > 0, "message delay is disabled, so a delay rate does not apply", &written.Late, &exact.Late},
		{r.Copy, spec.Twice, "message duplication is disabled, so a duplication rate does not apply", &written.Copy, &exact.Copy},
		{r.Restart, spec.Restarts > 0, "restarts are disabled, so a restart rate does not apply", &written.Restart, &exact.Restart},
	} {
		switch {
		case rate.allowed:
			rate.text = cmp.Or(rate.text, "0")
		case rate.text != "":
			return Rates{}, bdd.Rates{}, fmt.Errorf("under %v %s", spec, rate.impossible)
		default:
			continue
		}
		p, ok := new(big.Rat).SetString(rate.text)
		if !ok {
			return Rates{}, bdd.Rates{}, fmt.Errorf("the rate %q is not a number", rate.text)
		}
		*rate.written, *rate.exact = rate.text, p
	}
	return written, exact, nil
}
