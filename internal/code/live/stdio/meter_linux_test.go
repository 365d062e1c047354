package stdio

import (
	"io"
	"os"
	"testing"
)

func TestConsumedExcludesUnreadInput(t *testing.T) {
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	defer writer.Close()
	b := &Backend{nodes: []node{{meter: &meter{pipe: writer}}}}
	b.nodes[0].meter.Write(make([]byte, 100))
	io.CopyN(io.Discard, reader, 30)
	if got := b.Consumed(0); got != 30 {
		t.Errorf("got %d bytes, want 30", got)
	}
}
