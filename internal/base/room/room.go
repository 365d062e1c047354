// Package room grows slices that can become very long.
package room

// For returns list with capacity for n more elements. It grows a full slice in larger steps than
// append, which copies a long one about five times in all. Unused capacity is not touched, so it
// costs little.
func For[T any](list []T, n int) []T {
	if len(list)+n > cap(list) {
		return append(make([]T, 0, 2*len(list)+min(2*len(list), 1<<14)+n), list...)
	}
	return list
}

// IfLong is like For, but returns a short list unchanged, so that append grows it. Use it if there are many
// lists, because the spare capacity that For reserves would add up.
func IfLong[T any](list []T, n int) []T {
	if len(list) < 1<<16 {
		return list
	}
	return For(list, n)
}
