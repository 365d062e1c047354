package format_test

import (
	"bytes"
	"encoding/binary"
	"testing"
	"unicode/utf16"

	"molly/internal/dev/scenes"
	"molly/viz/format"
	"molly/viz/scene"
)

func TestEveryFormatStoresTheCaption(t *testing.T) {
	s := scenes.All(scene.Sans)
	s.Caption = scene.Caption{{Text: "Proved: a_b & c→d"}, {Text: "No crash of p1", Formulas: "No crash of \x00p_1\x00"}}
	const text = "Proved: a_b & c→d. No crash of p1."
	wide, _ := binary.Append(nil, binary.BigEndian, utf16.Encode([]rune(text)))
	wanted := map[string]string{
		"svg":  "<desc>Proved: a_b &amp; c→d. No crash of p1.</desc>",
		"dot":  `tooltip="Proved: a_b &amp; c→d. No crash of p1."`,
		"png":  "iTXtDescription\x00\x00\x00\x00\x00" + text,
		"pdf":  "/Subject (\xfe\xff" + string(wide),
		"tikz": `\gdef\mollycaption{Proved:\ a\_b\ \&\ c$\rightarrow$d. No\ crash\ of\ $p_1$.}`,
	}
	for _, f := range format.All() {
		file, err := f.Write(s)
		if err != nil || wanted[f.Name] == "" || !bytes.Contains(file, []byte(wanted[f.Name])) || !format.IsFigure(file) {
			t.Errorf("%s lacks %q, or is no figure: %v", f.Name, wanted[f.Name], err)
		}
	}
}
