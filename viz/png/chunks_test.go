package png_test

import (
	"bytes"
	"encoding/binary"
	"testing"

	"molly/viz/png"
	"molly/viz/scene"
)

func TestResolutionIsRecorded(t *testing.T) {
	const column = 84 * 72 / 25.4
	for _, c := range []struct {
		width, resolution float64
		pixels, perMetre  int
	}{
		{column, 0, 635, 7559},
		{column, 300, 992, 11811}, // 993 pixels would exceed the column
		{72, 300, 300, 11811},
		{7200, 300, 16_000, 6299}, // too large for 300 dpi
	} {
		file, err := png.Write(&scene.Scene{W: c.width, H: 1, Resolution: c.resolution})
		if err != nil {
			t.Fatal(err)
		}
		if got := decoded(t, file).Bounds().Dx(); got != c.pixels {
			t.Errorf("%+v: the image is %d pixels wide", c, got)
		}
		want := binary.BigEndian.AppendUint32([]byte("\x00\x00\x00\x09pHYs"), uint32(c.perMetre))
		want = append(binary.BigEndian.AppendUint32(want, uint32(c.perMetre)), 1)
		if header, _, _ := bytes.Cut(file, []byte("IDAT")); !bytes.Contains(header, want) {
			t.Errorf("%+v: the header is %q", c, header)
		}
	}
}
