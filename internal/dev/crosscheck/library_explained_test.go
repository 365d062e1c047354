package crosscheck

import (
	"strings"
	"testing"
	"testing/fstest"

	"molly"
	"molly/internal/dev/tier"
)

func TestCauseOfAHugeRunIsLeftToExplain(t *testing.T) {
	tier.Slow(t, "evaluates a million tuples")
	source := fstest.MapFS{"log.ded": {Data: []byte(`// molly: nodes=a eot=1500 eff=0
		persistent log;
		log(N, T) :- now(N, T);
		never("full") :- log(_, 1500);`)}}
	p, err := molly.Sources{FS: source}.Load(t.Context(), "log.ded")
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	if err != nil {
		t.Fatal(err)
	}
	why, err := q.Explained(t.Context(), v)
	if err != nil || why.Run == nil || why.Cause != nil || !strings.Contains(why.Unexplained, "molly explain") {
		t.Errorf("got the note %q and the error %v, want a run without a summary", why.Unexplained, err)
	}
}
