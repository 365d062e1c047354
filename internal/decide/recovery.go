package decide

import (
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	progress "molly/internal/proof/trusted/limit"
	"molly/internal/spec/counter"
	"molly/verify"
	"molly/verify/prove"
)

// RecoverySearch is how long a proof waits for its least recovery time. That search can take far longer than
// the proof did.
type RecoverySearch int

// The values of [Options.Recovery].
const (
	FullRecovery  RecoverySearch = iota // the rest of the effort, while the search has a prospect
	BriefRecovery                       // a sixteenth of the effort
	SkipRecovery                        // for a caller that ignores the recovery time
)

// work returns the most that the search gets of an effort.
func (r RecoverySearch) work(effort meter.Work) meter.Work {
	switch r {
	case BriefRecovery:
		return effort / briefPart
	case SkipRecovery:
		return 0
	}
	return effort
}

// LacksSettle reports whether only late crashes keep lemmas from attempting the progress of a program.
func LacksSettle(p *datalog.Program, o prove.Options) bool {
	return !lemmasApply(p, o, o.Settle) && lemmasApply(p, o, true)
}

// lemmasApply reports whether a program has progress properties, and lemmas can prove their kinds.
func lemmasApply(p *datalog.Program, o prove.Options, settle bool) bool {
	_, err := progress.PropertiesOf(p, o.Spec, settle)
	return err == nil && progressNames(p) != nil && o.Outcomes == verify.AllRuns
}

// CapSuitsProgress reports whether a program has progress properties that a proof under a cap can decide.
func CapSuitsProgress(p *datalog.Program, outcomes verify.Outcomes) bool {
	return progressNames(p) != nil && outcomes == verify.AllRuns
}

// lemmasSuitCaps reports whether lemmas may prove progress under a cap. They cannot if the protocol raises each
// counter by itself, or if the run has a given length.
func (s *setup) lemmasSuitCaps() bool {
	o := prove.Options{Spec: s.Spec, Outcomes: s.Outcomes}
	return s.OpenEOT && lemmasApply(s.Program, o, true) && counter.RaisedByInput(s.Program)
}

// progressNames returns the names of pre and post, and of the transient relations.
func progressNames(p *datalog.Program) (names []string) {
	for _, q := range p.Invariants() {
		if q.Kind == datalog.PostProperty {
			names = append(names, q.Name)
		}
	}
	return names
}
