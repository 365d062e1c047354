package wasm

import (
	"bytes"
	"slices"
	"testing"
)

func TestMergeData(t *testing.T) {
	segment := func(offset byte, data string) []byte {
		return slices.Concat([]byte{0, opI32Const, offset, opEnd}, sized([]byte(data)))
	}
	unordered := slices.Concat([]byte{2}, segment(5, "c"), segment(1, "ab")) // the order that Go's linker emits
	if got, want := mergeData(unordered), append([]byte{1}, segment(1, "ab\x00\x00c")...); !bytes.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	overlapping := slices.Concat([]byte{2}, segment(2, "c"), segment(1, "ab"))
	if got := mergeData(overlapping); !bytes.Equal(got, overlapping) {
		t.Errorf("overlapping segments became %q", got)
	}
}
