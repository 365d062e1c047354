// Package latex finds the LaTeX math in a label, converts it to plain text, and checks that it can
// only typeset. It also writes tables that fit a column.
package latex

import (
	"errors"
	"strings"

	"molly/internal/base/lazy"
)

// Part is a stretch of a label: literal text, or the source of a formula.
type Part struct {
	Text string
	Math bool
}

// Split divides a label at the dollar signs that enclose math. \$ and the dollar sign of a price,
// as in "$5 or $6", are literal.
func Split(label string) (parts []Part, err error) {
	var text strings.Builder
	for i := 0; i < len(label); i++ {
		if strings.HasPrefix(label[i:], `\$`) {
			text.WriteByte('$')
			i++
			continue
		}
		if label[i] != '$' || isPrice(label, i) {
			text.WriteByte(label[i])
			continue
		}
		end := closing(label, i)
		if end < 0 {
			return nil, errors.New(`unmatched $; write \$ for a dollar sign`)
		}
		source := label[i+1 : end]
		if err := check(source); err != nil {
			return nil, err
		}
		parts = append(parts, Part{Text: text.String()}, Part{Text: source, Math: true})
		text.Reset()
		i = end
	}
	return append(parts, Part{Text: text.String()}), nil
}

// closing returns the position of the next unescaped dollar sign after open, or -1.
func closing(label string, open int) int {
	for i := open + 1; i < len(label); i++ {
		if label[i] == '\\' {
			i++
		} else if label[i] == '$' {
			return i
		}
	}
	return -1
}

// isPrice reports whether the dollar sign at i belongs to a number, as in $5 or 5$, and starts no
// formula such as $2f+1$.
func isPrice(label string, i int) bool {
	among := func(i int, set string) bool { return 0 <= i && i < len(label) && strings.IndexByte(set, label[i]) >= 0 }
	const digits = "0123456789"
	if among(i+1, digits) {
		end := closing(label, i)
		return end < 0 || among(end-1, " ") || among(end+1, digits)
	}
	return among(i-1, digits) && (i+1 == len(label) || among(i+1, " ,.;)"))
}

var escaped = lazy.Regexp(`\\.`)

// check rejects the mistakes that would make LaTeX fail far from the formula.
func check(source string) error {
	depth := 0
	for _, r := range escaped().ReplaceAllString(source, "x") {
		switch {
		case r == '%' || r == '#' || r == '&' || (r < ' ' && r != '\t'):
			return errors.New(`a formula cannot contain a line break, or %, # or & without a backslash`)
		case r == '{':
			depth++
		case r == '}':
			depth--
		}
		if depth < 0 {
			break
		}
	}
	if depth != 0 {
		return errors.New("unbalanced braces in a formula")
	} else if strings.TrimSpace(source) == "" {
		return errors.New("empty formula")
	}
	return nil
}

// ^^ is TeX's notation for a character by its code, which can spell any command.
var token = lazy.Regexp(`(?s)\^\^|\\[a-zA-Z]+|\\.|.`)

// Unsafe returns the first command of a formula that is not known to only typeset math, or "".
func Unsafe(source string) string {
	for _, t := range token().FindAllString(source, -1) {
		name, isCommand := strings.CutPrefix(t, `\`)
		if t == "^^" || (isCommand && !isHarmless(name)) {
			return t
		}
	}
	return ""
}
