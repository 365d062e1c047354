package prove

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/proof/trusted/certify"
	"molly/internal/proof/trusted/proofcheck"
	"molly/verify"
)

// certified returns a program and a function that parses a new copy of its certificate.
func certified(t *testing.T, program, settings string) (*dedalus.Program, func() *Certificate) {
	p, o := problem(t, program, settings)
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	read := func() *Certificate {
		c, err := ParseCertificate(r.Certificate(p).Bytes())
		must(t, err)
		return c
	}
	must(t, read().Check(t.Context(), p))
	return p, read
}

func isInvalid(err error) bool {
	_, ok := errors.AsType[*certify.InvalidError](err)
	return ok
}

func TestTamperedCertificates(t *testing.T) {
	type edits = map[string]func(*Certificate)
	for _, test := range []struct {
		program, settings string
		edits             edits
	}{
		{"commit/2pc-log", "", edits{
			"shorter recovery":  func(c *Certificate) { c.Recovery-- },
			"negative recovery": func(c *Certificate) { c.Recovery = -1 },
			"huge window":       func(c *Certificate) { c.Rounds = 1 << 30 },
			"no clauses":        func(c *Certificate) { c.Clauses = nil },
			"no state":          func(c *Certificate) { c.Clauses, c.State = nil, nil },
			"empty clause":      func(c *Certificate) { c.Clauses = append(c.Clauses, nil) },
			"frozen clock":      func(c *Certificate) { c.Clauses = append(c.Clauses, []int{-1}) },
			"unknown variable":  func(c *Certificate) { c.Clauses[0][0] = 9999 },
			"renamed variable":  func(c *Certificate) { c.State[3][0] = "other" },
			"stopped timer":     func(c *Certificate) { c.Timers["age/2"] = 2 },
			"more delay":        func(c *Certificate) { c.Spec.Delay = 1 },
			"malformed links":   func(c *Certificate) { c.Spec.Lossy = "a" },
			"bounds":            func(c *Certificate) { c.Spec.EOT = 1 },
			"no nodes":          func(c *Certificate) { c.Nodes = nil },
			"other program":     func(c *Certificate) { c.Program += "0" },
			"other constants":   func(c *Certificate) { c.Constants = []string{"K=1"} },
			"other properties":  func(c *Certificate) { c.Properties = []string{"x"} },
			"capped progress":   func(c *Certificate) { c.Caps = Caps{"age": 2} },
		}},
		{epochs + `never(N) :- e(N, E), E % 5 == 4;`, "cap=e=3", edits{
			"no cap":       func(c *Certificate) { c.Caps = nil },
			"higher cap":   func(c *Certificate) { c.Caps["e"]++ },
			"fewer values": func(c *Certificate) { c.Counters = nil },
		}},
		{beats + `pre(N) :- up(N), crash(N, "a", _); post(N) :- up(N), notin beat(N);`, "crashes=1 settle", edits{
			"later crashes": func(c *Certificate) { c.Settle = false },
		}},
	} {
		p, read := certified(t, test.program, test.settings)
		for name, edit := range test.edits {
			c := read()
			edit(c)
			if !isInvalid(c.Check(t.Context(), p)) {
				t.Errorf("%s: got %v", name, c.Check(t.Context(), p))
			}
		}
	}
}

func TestProofDoesNotTransferToBrokenProgram(t *testing.T) {
	_, read := certified(t, "delivery/redun", "")
	broken, _ := problem(t, "delivery/retry", "")
	c := read()
	c.Program, c.Properties = certify.Identity(broken), proofcheck.InvariantNames(broken)
	if err := c.Check(t.Context(), broken); !isInvalid(err) || !strings.Contains(err.Error(), "clause") {
		t.Errorf("got %v", err)
	}
}

func TestParseCertificate(t *testing.T) {
	_, read := certified(t, "delivery/redun", "")
	file := read().Bytes()
	_, err := ParseCertificate(append([]byte("\uFEFF"), bytes.ReplaceAll(file, []byte("\n"), []byte("\r\n"))...))
	must(t, err)
	text := string(file)
	for _, damaged := range []string{
		"", text[:len(text)/2], text + "{}", strings.Replace(text, " 14\n", " 15\n", 1), strings.Replace(text, "recovery", "k", 1),
	} {
		if _, err := ParseCertificate([]byte(damaged)); err == nil {
			t.Errorf("accepted %q", damaged)
		}
	}
}

func TestCovers(t *testing.T) {
	_, read := certified(t, "delivery/redun", "crash-until=3")
	for settings, want := range map[string]bool{
		"eot=50 eff=49": true, "eot=90000 eff=80000": true, "eot=50 eff=50": false, "eot=1 eff=0": false, "eot=9": false,
		"crashes=0": true, "crashes=2": false, "delay=1": false, "loss=no": true, "nodes=a,b": false,
		"crash-until=2": true, "crash-until=40": false,
	} {
		var given dedalus.Settings
		for _, word := range strings.Fields(settings) {
			key, value, _ := strings.Cut(word, "=")
			must(t, given.Set(key, value))
		}
		if err := read().Covers(given, verify.AllRuns); (err == nil) != want {
			t.Errorf("%s: %v", settings, err)
		}
	}
}
