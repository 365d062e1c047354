package excerpt

import (
	"encoding/json"
	"strconv"
	"testing"
)

func TestJSONKeepsTheCharactersOfAString(t *testing.T) {
	for _, text := range []string{"a<b>&c", `\u003c`, `\<`} {
		encoded, err := json.Marshal(text)
		if got := JSON(encoded); err != nil || got != strconv.Quote(text) {
			t.Errorf("%s: got %s, %v", text, got, err)
		}
	}
}
