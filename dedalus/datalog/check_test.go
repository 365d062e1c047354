package datalog_test

import (
	"strings"
	"testing"

	"molly/dedalus/datalog"
)

func TestCheckAcceptsTheExample(t *testing.T) {
	if err := example().Check(); err != nil {
		t.Error(err)
	}
}

// Check detects and describes each corruption of a valid program.
func TestCheckFindsDamage(t *testing.T) {
	for name, damage := range map[string]func(*datalog.Program){
		"fact 0 holds at time 0":                      func(p *datalog.Program) { p.Facts[0].Time = 0 },
		"fact 0 has 1 arguments":                      func(p *datalog.Program) { p.Facts[0].Args = p.Facts[0].Args[:1] },
		"fact 0 has a value of type string":           func(p *datalog.Program) { p.Facts[0].Args[1] = datalog.String("x") },
		"fact 0 names relation 9":                     func(p *datalog.Program) { p.Facts[0].Relation = 9 },
		"rule 1 has the ID 5":                         func(p *datalog.Program) { p.Rules[1].ID = 5 },
		"rule 2's head has 0 arguments":               func(p *datalog.Program) { p.Rules[2].Head.Args = nil },
		"rule 0 has an aggregate in the first column": func(p *datalog.Program) { p.Rules[0].Head.Args[0].Aggregate = datalog.Max },
		"rule 2 has a wildcard in its head":           func(p *datalog.Program) { p.Rules[2].Head.Args[0].Term.Kind = datalog.Wildcard },
		"rule 1 does not bind its variable X":         func(p *datalog.Program) { p.Rules[1].Body = p.Rules[1].Body[1:] },
		"rule 2 is asynchronous and has no location":  func(p *datalog.Program) { p.Rules[2].Location = nil },
		"rule 1 has variable 7":                       func(p *datalog.Program) { p.Rules[1].Body[1].Left.Var = 7 },
		"rule 1 compares a wildcard":                  func(p *datalog.Program) { p.Rules[1].Body[1].Left.Kind = datalog.Wildcard },
		"rule 1's head has an operator without":       func(p *datalog.Program) { p.Rules[1].Head.Args[1].Term.Right = nil },
		"rule 0 reads time -1":                        func(p *datalog.Program) { p.Rules[0].Body[1].Atom.At = -1 },
		"rule 0 has 1 arguments for p":                func(p *datalog.Program) { p.Rules[0].Body[1].Atom.Args = p.Rules[0].Body[1].Atom.Args[:1] },
		"rule 1 has a constant that is not a value":   func(p *datalog.Program) { p.Rules[1].Body[1].Right.Value = datalog.Value{} },
		"q is in no stratum":                          func(p *datalog.Program) { p.Strata = append(p.Strata[:1], p.Strata[2]) },
		"p is in strata 0 and 3":                      func(p *datalog.Program) { p.Strata = append(p.Strata, datalog.Stratum{Relations: []datalog.RelID{0}}) },
		"q is in a stratum before p":                  func(p *datalog.Program) { p.Strata[0], p.Strata[1] = p.Strata[1], p.Strata[0] },
		"q is in the stratum of p, which must be": func(p *datalog.Program) {
			p.Strata = []datalog.Stratum{{Relations: []datalog.RelID{0, 1}, Recursive: true}, p.Strata[2]}
		},
		"only one of pre and post":         func(p *datalog.Program) { p.Pre = 0 },
		"pre has 2 columns and post has 1": func(p *datalog.Program) { p.Pre, p.Post = 0, 2 },
		"crash has 2 columns":              func(p *datalog.Program) { p.Crash = 1 },
		"rule 0 defines the built-in q":    func(p *datalog.Program) { p.Crash = 1 },
		"boot has 2 columns":               func(p *datalog.Program) { p.Boot = 1 },
		"outage has 2 columns":             func(p *datalog.Program) { p.Outage = 1 },
		"member names relation 9":          func(p *datalog.Program) { p.Member = 9 },
		"fact 0 defines the built-in":      func(p *datalog.Program) { p.Now = p.Facts[0].Relation },
		"never names relation 9":           func(p *datalog.Program) { p.Never = 9 },
		"stable relation 0 comes after 1":  func(p *datalog.Program) { p.Stable = []datalog.RelID{1, 0} },
		"the built-in q is stable":         func(p *datalog.Program) { p.Member, p.Stable = 1, []datalog.RelID{1} },
		"lasting fact 0 holds at time 0":   func(p *datalog.Program) { p.Lasting = []datalog.Fact{p.Facts[0]}; p.Lasting[0].Time = 0 },
		"input 0 has no time":              func(p *datalog.Program) { p.Inputs = []datalog.Input{{Relation: 0, Args: p.Facts[0].Args}} },
		"input 0 has time 2 after time 2": func(p *datalog.Program) {
			p.Inputs = []datalog.Input{{Relation: 0, Args: p.Facts[0].Args, Times: []int{2, 2}}}
		},
		"input 1 is the tuple of input 0": func(p *datalog.Program) {
			in := datalog.Input{Relation: 0, Args: p.Facts[0].Args, Times: []int{2}}
			p.Inputs = []datalog.Input{in, in}
		},
		"the list of persistent relations names relat": func(p *datalog.Program) { p.Persistent = []datalog.RelID{-1} },
	} {
		p := example()
		damage(p)
		if err := p.Check(); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: found %v", name, err)
		}
	}
}
