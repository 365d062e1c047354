package wasm

import "testing"

func FuzzAddFuel(f *testing.F) {
	// No globals or exports, and one function with an empty loop.
	const module = magic + "\x06\x01\x00\x07\x01\x00\x0a\x07\x01\x05\x00\x03\x40\x0b\x0b"
	for n := range len(module) + 1 {
		f.Add([]byte(module[:n]))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		out, err := instrument(data)
		if err != nil && string(data) == module {
			t.Fatal(err)
		}
		if _, again := instrument(out); string(data) == module && (again != nil || len(out) <= len(data)) {
			t.Errorf("the result is malformed: %v", again)
		}
	})
}
