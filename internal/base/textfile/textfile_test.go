package textfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"molly/internal/base/textfile/textfiletest"
)

func TestForms(t *testing.T) {
	const want = "// é ⟨𝔸⟩ \u0d0a\n\nlast"
	for name, data := range textfiletest.Forms(want + "\n") {
		streamed, err := io.ReadAll(NewReader(iotest.OneByteReader(bytes.NewReader(data)), MaxSize))
		for _, got := range []string{string(streamed), DecodeString(string(data))} {
			if err != nil || strings.TrimRight(got, "\n") != want {
				t.Errorf("%s: got %q, %v", name, got, err)
			}
		}
	}
}

func TestOtherBytesAreUnchanged(t *testing.T) {
	for _, text := range []string{"", "a", "\xff", "caf\xe9\n", "ab\x00", "a\uFEFF"} {
		if err := iotest.TestReader(NewReader(strings.NewReader(text), 9), []byte(text)); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestUTF16WithoutMarkIsRejected(t *testing.T) {
	for _, text := range []string{"p\x00;\x00", "\x00p\x00;"} {
		_, whole := ReadRaw(strings.NewReader(text), MaxSize)
		_, streamed := io.ReadAll(NewReader(iotest.OneByteReader(strings.NewReader(text)), MaxSize))
		if whole != ErrNUL || streamed != ErrNUL {
			t.Errorf("%q: got %v and %v, want ErrNUL", text, whole, streamed)
		}
	}
}

func TestLimit(t *testing.T) {
	data := bytes.Repeat([]byte("x"), 2048)
	name := filepath.Join(t.TempDir(), "big")
	if err := os.WriteFile(name, data, 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := ReadFile(name, 2048); err != nil || !bytes.Equal(got, data) {
		t.Errorf("at the limit: %d bytes, %v", len(got), err)
	}
	want := "read " + name + ": input is larger than 1.0 KiB"
	if _, err := ReadFile(name, 1024); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
	for _, limit := range []int64{1, 2047} {
		_, err := io.ReadAll(NewReader(bytes.NewReader(data), limit))
		if _, ok := errors.AsType[*SizeError](err); !ok {
			t.Errorf("limit %d: got %v", limit, err)
		}
	}
}

func TestInteractiveInputDoesNotBlock(t *testing.T) {
	for typed, want := range map[string]string{"go\n": "go\n", "step\r": "step\n"} {
		r, w := io.Pipe()
		go io.WriteString(w, typed)
		if got, err := bufio.NewReader(NewReader(r, NoLimit)).ReadString('\n'); got != want {
			t.Errorf("%q: got %q, %v", typed, got, err)
		}
	}
}
