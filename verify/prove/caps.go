package prove

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Caps holds the largest counter value that each named relation may store or send. It implements
// flag.Value.
type Caps map[string]int64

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
