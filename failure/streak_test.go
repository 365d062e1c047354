package failure_test

import (
	"slices"
	"testing"

	"molly/failure"
)

func TestSummaryJoinsConsecutiveLosses(t *testing.T) {
	const put, get, other = `put("s", 1) from c`, `get("s") from c`, `put("s", 1) from d`
	got := failure.NewScenario(
		failure.LoseMessage(put, 1), failure.LoseMessage(put, 4), failure.LoseMessage(get, 5),
		failure.LoseMessage(other, 2), failure.LoseMessage(put, 9), failure.Omit("a", "b", 3), failure.Omit("a", "b", 4),
	).Summary()
	want := []string{
		`c → s lost put("s", 1) sent at 1, 4; get("s") sent at 5: 3 losses`,
		failure.LoseMessage(other, 2).Describe(),
		`a → b lost at 3…4: 2 losses`,
		failure.LoseMessage(put, 9).Describe(),
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
}
