package jsonfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// WithToken replaces a syntax error in a line of JSON by one that shows the invalid token and the
// text before it. It returns other errors as they are.
func WithToken(line []byte, err error) error {
	syntax, ok := errors.AsType[*json.SyntaxError](err)
	if !ok || !strings.HasPrefix(err.Error(), "invalid character") || syntax.Offset > int64(len(line)) {
		return err
	}
	inWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("+-._", r) }
	at := max(0, int(syntax.Offset)-1)
	before := string(line[:at])
	if strings.Contains(err.Error(), "literal") { // the decoder has accepted the start of the token
		before = strings.TrimRightFunc(before, inWord)
	}
	end := len(line) - len(strings.TrimLeftFunc(string(line[at:]), inWord))
	if end == len(before) {
		_, size := utf8.DecodeRune(line[at:])
		end += size
	}
	const context = 30
	token, preceding := string(line[len(before):end]), []rune(before)
	text := fmt.Sprintf("invalid JSON token %.40q at column %d", token, len(preceding)+1)
	if len(preceding) > 0 {
		text += fmt.Sprintf(", after %#q", string(preceding[max(0, len(preceding)-context):]))
	}
	if name := strings.ToLower(strings.TrimLeft(token, "+-")); name == "nan" || name == "inf" || name == "infinity" {
		text += "; JSON has only finite numbers, so use null or a string"
	}
	return errors.New(text)
}
