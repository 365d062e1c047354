package workload

import "slices"

// Operation i writes the values base+10i to base+10i+9. They are distinctive enough to recognize
// in messages of an unknown format.
const (
	base        = 7_000_000
	valuesPerID = 10
	// MaxID is the largest operation ID.
	MaxID = 299_999
)

// Value returns the first value that an operation writes.
func Value(id int) int { return base + valuesPerID*id }

// Taints returns the sorted IDs of the operations whose values occur in a text.
func Taints(text []byte) []int {
	ids := Values(text)
	for i, value := range ids {
		ids[i] = (value - base) / valuesPerID
	}
	return slices.Compact(ids)
}

// Values returns the sorted numbers in a text that an operation could have written.
func Values(text []byte) (values []int) {
	for i := 0; i < len(text); i++ {
		start, n := i, 0
		for ; i < len(text) && '0' <= text[i] && text[i] <= '9'; i++ {
			n = 10*n + int(text[i]-'0')
		}
		if i-start == 7 && n >= Value(1) {
			values = append(values, n)
		}
	}
	slices.Sort(values)
	return slices.Compact(values)
}
