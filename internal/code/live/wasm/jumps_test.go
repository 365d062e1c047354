package wasm

import "testing"

func TestThreadJumps(t *testing.T) {
	// No locals, a loop, two blocks and a dispatch. The code follows the end of block 0.
	const head, table, tail = "\x00\x03\x40\x02\x40\x02\x40\x20\x00", "\x0e\x01\x00\x01\x0b", "\x0b\x0b\x0b"
	const entry = "\x45\x0d\x00\x20\x00"
	for _, c := range []struct{ name, code, from, to string }{
		{"forward", "\x41\x01\x21\x00\x0c", "\x01", "\x00"},
		{"nested", "\x02\x40\x41\x01\x21\x00\x0c", "\x02\x0b", "\x01\x0b"},
		{"backward", "\x41\x00\x21\x00\x0c", "\x01", "\x01"},
		{"backward and nested", "\x02\x40\x41\x00\x21\x00\x0c", "\x02\x0b", "\x02\x0b"},
		{"other local", "\x41\x01\x21\x01\x0c", "\x01", "\x01"},
		{"other label", "\x41\x01\x21\x00\x0c", "\x02", "\x02"},
		{"beyond the table", "\x41\x05\x21\x00\x0c", "\x01", "\x01"},
	} {
		got := threadJumps(&reader{[]byte(head + table + c.code + c.from + tail), new(error)})
		if want := head + entry + table + c.code + c.to + tail; string(got.data) != want || *got.err != nil {
			t.Errorf("%s: got %x, want %x: %v", c.name, got.data, want, *got.err)
		}
	}
}
