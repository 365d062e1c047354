package asp

import (
	"fmt"
	"strings"

	"molly/failure"
)

// faults writes the choice rules, which admit only scenarios in normal form.
func (e *encoder) faults() {
	e.limits()
	if e.Spec.Crashes > 0 {
		e.crashes()
	}
	if e.loses() || e.delays() {
		e.lossesAndDelays()
	}
	if e.mayDuplicate() {
		e.duplicates()
	}
	if e.Spec.MaxFaults > 0 {
		e.maxFaults()
	}
	if e.Program.Choices().HasOptional() {
		e.inputs()
	}
	if groups := e.declared(); len(groups) > 0 {
		e.declaredFaults(groups)
	}
}

// declaredFaults writes the choice of declared faults, each named as in an expectation.
func (e *encoder) declaredFaults(groups []failure.Group) {
	e.section("faults that take effect through the program's rules")
	inputs := e.Program.Choices()
	for _, g := range groups {
		var atoms []string
		for _, f := range g.Faults {
			atoms = append(atoms, fmt.Sprintf("fault(%d,%s,%d)", inputs.Index(f)+1, text(f.Kind.Flag()+"="+f.Flag()), f.Time))
		}
		e.line("{ %s } %d.", strings.Join(atoms, "; "), g.Max)
	}
}

// limits writes the links and nodes that may fail, if the failure model restricts them.
func (e *encoder) limits() {
	if e.Spec.Lossy != "" && e.hasLinkFaults() {
		e.section("links that may lose, delay or duplicate messages")
		for _, l := range e.links() {
			e.line("lossy(%s,%s).", text(l[0]), text(l[1]))
		}
	}
	if e.Spec.Crashable != "" && e.Spec.Crashes > 0 {
		e.section("the nodes that crash or go down")
		for _, n := range e.Nodes {
			if e.Spec.Crashable.Has(n) {
				e.line("crashable(%s).", text(n))
			}
		}
		e.line("#defined crashable/1.")
	}
}

// crashes writes the choice of crashes and outages.
func (e *encoder) crashes() {
	times, who := "time(T)", "node(N)"
	if e.Spec.CrashUntil > 0 {
		times = fmt.Sprintf("T = 1..%d", e.Spec.LastCrash())
	}
	if e.Spec.Crashable != "" {
		who = "crashable(N)"
	}
	if !e.restarts() {
		e.section(fmt.Sprintf("crashes: at most %d nodes, once each", e.Spec.Crashes))
		e.line("{ crash(N,T) : %s } 1 :- %s.", times, who)
		e.line(":- #count { N : crash(N,T) } > %d.", e.Spec.Crashes)
		return
	}
	if e.Spec.RepeatsFailures() {
		e.section(fmt.Sprintf("crashes and outages: at most %d, of which %d end in a restart, by EFF", e.Spec.Crashes, e.Spec.Restarts))
		e.line("{ crash(N,T); outage(N,T,U) : U = T+1..%d } 1 :- %s, %s.", e.Spec.EFF, who, times)
		e.line(":- #count { N,T : crash(N,T); N,T : outage(N,T,U) } > %d.", e.Spec.Crashes)
		e.line(":- #count { N,T : outage(N,T,U) } > %d.", e.Spec.Restarts)
		e.line(":- crash(N,K), crash(N,T), K < T.")
		e.line(":- crash(N,K), outage(N,T,_), K < T.")
		e.line(":- outage(N,K,U), crash(N,T), K < T, T <= U.")
		e.line(":- outage(N,K,U), outage(N,T,_), K < T, T <= U.")
	} else {
		e.section(fmt.Sprintf("crashes and outages: at most %d nodes, once each; at most %d restart, by EFF", e.Spec.Crashes, e.Spec.Restarts))
		e.line("{ crash(N,T) : %[1]s; outage(N,T,U) : %[1]s, U = T+1..%[2]d } 1 :- %[3]s.", times, e.Spec.EFF, who)
		e.line(":- #count { N : crash(N,T); N : outage(N,T,U) } > %d.", e.Spec.Crashes)
		e.line(":- #count { N : outage(N,T,U) } > %d.", e.Spec.Restarts)
	}
	e.line("down(N,T) :- outage(N,K,U), T = K..U-1.")
}

// message returns the body of a choice rule about the messages from X to Y at time T.
func (e *encoder) message() string {
	premises := "node(X), node(Y), X != Y"
	if e.Spec.Lossy != "" {
		premises = "lossy(X,Y)"
	}
	premises += fmt.Sprintf(", T = 1..%d", e.Spec.EFF-1)
	if e.Spec.Crashes > 0 {
		premises += ", not crashed(X,T)"
	}
	if e.restarts() {
		premises += ", not down(X,T)"
	}
	return premises
}

// lossesAndDelays writes the choice of omissions and delays, which exclude each other.
func (e *encoder) lossesAndDelays() {
	by := "by nodes that have not crashed"
	if e.restarts() {
		by = "by nodes that are up"
	}
	late := fmt.Sprintf("late(X,Y,T,D) : D = 1..%d", e.Spec.Delay)
	switch {
	case !e.delays():
		e.section("omissions: of messages to others before EFF, " + by)
		e.line("{ omit(X,Y,T) } :- %s.", e.message())
	case !e.loses():
		e.section("delays: of messages to others before EFF, " + by)
		e.line("{ %s } 1 :- %s.", late, e.message())
	default:
		e.section("omissions and delays: of messages to others before EFF, " + by)
		e.line("{ omit(X,Y,T); %s } 1 :- %s.", late, e.message())
	}
}

// duplicates writes the choice of duplicates. A lost message is not duplicated.
func (e *encoder) duplicates() {
	arrives := ""
	if e.loses() {
		arrives = ", not omit(X,Y,T)"
	}
	e.section("duplicates: of messages that are not lost, D rounds after the original")
	e.line("{ twice(X,Y,T,D) : D = 1..%d } 1 :- %s%s.", e.Spec.CopyDelay(), e.message(), arrives)
}

// maxFaults bounds the number of faults.
func (e *encoder) maxFaults() {
	each := map[string]string{
		"omit": `"lost",X,Y,T : omit(X,Y,T)`, "late": `"late",X,Y,T : late(X,Y,T,D)`, "twice": `"twice",X,Y,T : twice(X,Y,T,D)`,
		"crash": `"crash",N : crash(N,T)`, "outage": `"outage",N,T : outage(N,T,U)`, "fault": `"fault",F : fault(C,F,T)`,
	}
	var count []string
	for _, a := range e.faultAtoms() {
		if one, fault := each[a.name]; fault && a.possible {
			count = append(count, one)
		}
	}
	if len(count) > 0 {
		e.section(fmt.Sprintf("at most %d faults", e.Spec.MaxFaults))
		e.line(":- #count { %s } > %d.", strings.Join(count, "; "), e.Spec.MaxFaults)
	}
}

// inputs writes the choice of optional inputs.
func (e *encoder) inputs() {
	e.section("optional inputs")
	for i, in := range e.Program.Inputs {
		var times []string
		for _, t := range in.Times {
			if t <= e.Spec.EOT && !in.Fault.Kind.IsDeclared() {
				times = append(times, fmt.Sprint(t))
			}
		}
		if len(times) > 0 {
			e.line("{ input(%d,%s,(%s)) } %d.", i+1, text(e.Program.InputName(in)), strings.Join(times, ";"), min(len(times), in.Repeats+1))
		}
	}
	e.line("#defined input/3.")
}
