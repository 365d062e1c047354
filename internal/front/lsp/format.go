package lsp

import (
	"unicode/utf8"

	"molly/dedalus/format"
)

// formatting formats a document and returns a single edit that covers the changed part.
func (q *request) formatting(p documentParams) ([]TextEdit, error) {
	d, err := q.document(p.TextDocument.URI)
	if err != nil {
		return nil, err
	}
	old, base := d.text.body()
	if len(old) > maxIndexed {
		return nil, invalid("file is larger than %d MiB; use molly fmt", maxIndexed>>20)
	}
	formatted, err := format.Source(d.path, old)
	if err != nil {
		return nil, err
	}
	if formatted == old {
		return []TextEdit{}, nil
	}
	from, end := commonAffixes(old, formatted)
	edit := TextEdit{d.text.between(base+from, base+len(old)-end), formatted[from : len(formatted)-end]}
	return []TextEdit{edit}, nil
}

// commonAffixes returns the lengths in bytes of the common prefix and the common suffix of a and b.
// They do not overlap, and split neither a character nor a CRLF.
func commonAffixes(a, b string) (head, tail int) {
	for head < len(a) && head < len(b) && a[head] == b[head] {
		head++
	}
	for head > 0 && ((head < len(a) && !utf8.RuneStart(a[head])) || (head < len(b) && !utf8.RuneStart(b[head])) || a[head-1] == '\r') {
		head--
	}
	for tail < len(a)-head && tail < len(b)-head && a[len(a)-1-tail] == b[len(b)-1-tail] {
		tail++
	}
	for tail > 0 && (!utf8.RuneStart(a[len(a)-tail]) || a[len(a)-tail] == '\n' || !utf8.RuneStart(b[len(b)-tail])) {
		tail--
	}
	return head, tail
}
