package wasm

import (
	"slices"
	"testing"
)

func TestPoolKeepsOnlyTheStartOfALargeMemory(t *testing.T) {
	var pool memoryPool
	defer pool.close()
	large := memory{data: pool.get()}
	data := large.Reallocate(2 * maxPooled)
	if large.err != nil {
		t.Fatal(large.err)
	}
	data[0], data[maxPooled-1], data[maxPooled] = 1, 1, 1
	pool.put(large.data)

	next := memory{data: pool.get()}
	if cap(next.data) > maxPooled {
		t.Errorf("the next instance gets %d MiB", cap(next.data)>>20)
	}
	data = next.Reallocate(2 * maxPooled)
	if got := []byte{data[0], data[maxPooled-1], data[maxPooled]}; slices.Contains(got, 1) {
		t.Errorf("the next instance reads %v", got)
	}
	pool.put(next.data)
	pool.drain()
	if pool.get() != nil {
		t.Error("a drained pool has a memory")
	}
}
