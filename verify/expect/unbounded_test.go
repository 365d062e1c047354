package expect_test

import (
	"os"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/verify/expect"
	"molly/verify/prove"
)

func TestUnbounded(t *testing.T) {
	const source = `peer("a", "b")@1..; up("b")@1..; beat(M)@async :- peer(N, M); pre(N) :- up(N); post(N) :- beat(N);`
	p, _ := dedalus.ParseString("t.ded", source)
	for line, want := range map[string]string{
		"→ proved":                       "",
		"delay=2 -> proved recovery=1":   "",
		"crashes=1 settle=yes → refuted": "",
		"→ proved recovery=2":            "expected recovery=2, found recovery=1",
		"→ refuted":                      "expected refuted, found proved recovery=1",
		"crashes=1 → proved":             "expected proved, found refuted under",
		"eot=4 → proved":                 "proved is a verdict for every EOT and EFF",
		"→ proved recovery=-1":           "unexpected recovery=-1",
		"→ refuted recovery=1":           "unexpected recovery=1",
		"settle=1 → proved":              "settle must be yes or no",
		"cap=3 → proved":                 `"3" is not a cap`,
		"cap=up=3 → proved":              "cannot cap up",
	} {
		list, problems := expect.Parse(t.Context(), dedalus.Comments(t.Context(), "t.ded", "// expect: "+line), p)
		got := ""
		if len(problems) > 0 {
			got = problems[0].Message
		} else {
			file := &expect.File{Name: "t.ded", Program: p, Expectations: list, Certificates: t.TempDir()}
			tested, _ := expect.Run(t.Context(), []*expect.File{file}, 1, func(expect.Tested) {})
			r := tested[0].Results[0]
			if !r.Holds() {
				got = r.Problem()
			}
			if r.Found.Verdict == expect.Proved {
				saved, _ := os.ReadFile(r.Certificate.File)
				if c, err := prove.ParseCertificate(saved); err != nil || c.Check(t.Context(), p) != nil {
					t.Errorf("%s: no valid certificate", line)
				}
			}
		}
		if !strings.Contains(got, want) || (want == "" && got != "") {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

// The search for the recovery time of this spec takes the whole effort, and the proof a small part.
func TestAnIgnoredRecoveryTimeIsNotSearched(t *testing.T) {
	f, err := expect.Read(dedalus.Loader{}, "testdata/tickets.ded")
	if err != nil || len(f.Expectations) != 2 {
		t.Fatal(f, err)
	}
	for _, e := range f.Expectations {
		var work meter.Work
		_, difference, err := e.CheckSource(meter.Counting(t.Context(), &work), f.Program)
		if err != nil || difference != "" || work > 2*meter.Second {
			t.Errorf("%v: got %q and %v after %d units of effort", e, difference, err, work/meter.Second)
		}
	}
}
