package nodetext

import (
	"encoding/json"
	"strings"
	"testing"

	"molly/node/predicate"
)

func TestDifferences(t *testing.T) {
	value := func(text string) any { return predicate.Value(json.RawMessage(text)) }
	old := value(`{"log":[1],"queue":[1,2],"acks":{"x":1},"n":1,"same":[{}]}`)
	now := value(`{"log":[1,2],"queue":[2],"acks":{"y":null},"n":2,"same":[{}]}`)
	const want = "a.acks.x is removed; a.acks.y = null; a.log[1] = 2; a.n = 2 (was 1); a.queue = [2] (was [1,2])"
	if got := strings.Join(differences("a", old, now), "; "); got != want {
		t.Errorf("got %s", got)
	}
}

func TestDifferencesWhenTypeChanges(t *testing.T) {
	if got := strings.Join(differences("a", 1, []any{2}), "; "); got != "a = [2] (was 1)" {
		t.Errorf("got %s", got)
	}
}
