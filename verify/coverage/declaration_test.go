package coverage_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestDeclarations(t *testing.T) {
	const storage = `// molly: eot=7 eff=6 crashes=1 restarts=1 crashable=b loss=no nodes=a,b
		stable persistent log synced by flush, hint(N, K) key(N), audit synced by flush;
		ghost acked;
		put("b", 1)@1; flush("b")@2..3;
		log(N, K)@next, hint(N, K)@next, audit(N, K)@next :- put(N, K);
		ack("a", K)@async :- log(N, K), flush(N), now(N, 3);
		acked(N, K) :- ack(N, K);
		never("lost") :- acked(_, K), notin log("b", K);`
	const message = `// molly: eot=5 eff=4 crashes=0 async=yes nodes=a,b
		part item(N, _) of head(N);
		go("a")@1;
		head("b")@async, item("b", 1)@async :- go("a");
		never("torn") :- head(N), notin item(N, 1);`
	for text, want := range map[string][]string{
		storage: {
			"declaration of log synced by flush: needed", "stability of log: needed", "syncing of log: needed",
			"declaration of hint(N, K) key(N): not needed", "stability of hint: not needed",
			"declaration of audit synced by flush: not needed", "stability of audit: not needed", "syncing of audit: not needed",
		},
		message: {"declaration part item(N, _) of head(N): needed"},
	} {
		var got []string
		for _, m := range analyze(t, text).Mutants {
			if m.Part.OfDeclaration() && m.Status.Survived() {
				got = append(got, m.Name()+": not needed")
			} else if m.Part.OfDeclaration() {
				got = append(got, m.Name()+": needed")
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("-want +got:\n%s", diff)
		}
	}
}
