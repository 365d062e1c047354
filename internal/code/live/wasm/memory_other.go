//go:build !linux

package wasm

func growMemory(data []byte, capacity int) ([]byte, error) {
	return append(make([]byte, 0, capacity), data...), nil
}

func shrinkMemory([]byte, int) []byte { return nil }
func freeMemory([]byte)               {}
