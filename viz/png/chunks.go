package png

import (
	"encoding/binary"
	"hash/crc32"
	"math"
	"slices"
)

// withMetadata adds chunks that name Molly as the software and record the pixels per point and the
// caption. They precede the image data, and format.IsFigure expects the name first.
func withMetadata(file []byte, scale float64, caption string) []byte {
	const headerEnd = 33 // the signature and the IHDR chunk
	const pointsPerMetre, unitIsMetre = 72 / 0.0254, 1
	perMetre := binary.BigEndian.AppendUint32(nil, uint32(math.Round(scale*pointsPerMetre)))
	return slices.Concat(
		file[:headerEnd],
		chunk("tEXt", []byte("Software\x00molly")),
		chunk("pHYs", slices.Concat(perMetre, perMetre, []byte{unitIsMetre})),
		description(caption),
		file[headerEnd:],
	)
}

// description returns the chunk for a UTF-8 text, or nil if that is empty.
func description(text string) []byte {
	if text == "" {
		return nil
	}
	const header = "Description\x00" + "\x00\x00" + "\x00" + "\x00" // no compression, language or translated keyword
	return chunk("iTXt", []byte(header+text))
}

func chunk(kind string, data []byte) []byte {
	length := binary.BigEndian.AppendUint32(nil, uint32(len(data)))
	body := append([]byte(kind), data...)
	return binary.BigEndian.AppendUint32(append(length, body...), crc32.ChecksumIEEE(body))
}
