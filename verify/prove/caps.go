package prove

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// Caps holds the largest counter value that each named relation may store or send. It implements
// flag.Value.
type Caps map[string]int64

// InFlight is the name of the cap on the sendings that a FIFO link, or a queue for one message, holds.
const InFlight = translate.InFlight

// Set adds a list such as "term=3,epoch=2".
func (c *Caps) Set(text string) error {
	for item := range strings.SplitSeq(text, ",") {
		name, value, _ := strings.Cut(item, "=")
		n, err := strconv.ParseInt(value, 10, 64)
		if name == "" || err != nil {
			return fmt.Errorf("%q is not a cap: expected RELATION=N, such as term=3", item)
		}
		if _, twice := (*c)[name]; twice {
			return fmt.Errorf("%s has two caps", name)
		}
		if *c == nil {
			*c = Caps{}
		}
		(*c)[name] = n
	}
	return nil
}

// String returns the list that Set reads.
func (c Caps) String() string {
	var items []string
	for _, name := range slices.Sorted(maps.Keys(c)) {
		items = append(items, fmt.Sprint(name, "=", c[name]))
	}
	return strings.Join(items, ",")
}

// checkCaps returns an error if a cap cuts the failure-free run short, so that a proof under it says too little.
func checkCaps(ctx context.Context, p *datalog.Program, o Options) error {
	for _, name := range slices.Sorted(maps.Keys(o.Caps)) {
		least, err := leastCap(ctx, p, o, name)
		if err != nil {
			return unsupported(obstacle.UncheckedCap.Because(err))
		}
		if o.Caps[name] < least {
			return unsupported(&obstacle.Obstacle{Kind: obstacle.LowCap, Name: name, Limit: o.Caps[name], Count: least})
		}
	}
	return nil
}

// suggestCap returns a cap that checkCaps accepts, with room for a few more steps of a counter.
func suggestCap(ctx context.Context, p *datalog.Program, o Options, name string) string {
	limit, _ := leastCap(ctx, p, o, name) // a proof under the cap reports the error
	if name != InFlight {
		limit = min(limit, math.MaxInt64-2) + 2
	}
	return Caps{name: max(3, limit)}.String()
}
