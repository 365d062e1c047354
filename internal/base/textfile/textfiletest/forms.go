// Package textfiletest generates the forms in which editors and shells save a text file.
package textfiletest

import (
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

// Forms returns text, which must have LF line endings, in every form that a parser must accept.
func Forms(text string) map[string][]byte {
	crlf := strings.ReplaceAll(text, "\n", "\r\n")
	return map[string][]byte{
		"bom":              []byte("\uFEFF" + text),
		"crlf":             []byte(crlf),
		"cr":               []byte(strings.ReplaceAll(text, "\n", "\r")),
		"utf16le-bom-crlf": encodeUTF16("\uFEFF"+crlf, binary.LittleEndian),
		"utf16be-bom":      encodeUTF16("\uFEFF"+text, binary.BigEndian),
		"no-final-newline": []byte(strings.TrimRight(text, "\n")),
		"extra-newlines":   []byte(text + "\n\n"),
	}
}

func encodeUTF16(text string, order binary.AppendByteOrder) []byte {
	var data []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return data
}
