package provenance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
)

// helperClaims has the verb phrases for a present and an absent tuple of each kind of relation that
// desugaring generates.
var helperClaims = map[datalog.Purpose][2]string{
	datalog.OptionHelper:   {"is an option", "is not an option"},
	datalog.ChoiceHelper:   {"is preferred", "is not preferred to smaller options"},
	datalog.RejectedHelper: {"is not chosen", "is chosen"},
	datalog.UpdateHelper:   {"is written for the next round", "is not written for the next round"},
	datalog.WriteHelper:    {"is written", "is not written"},
	datalog.StoredHelper:   {"comes from the previous round", "does not come from the previous round"},
	datalog.OrderedHelper:  {"passes its tuple comparison", "fails its tuple comparison"},
	datalog.FactHelper:     {"is stated", "is not stated"},
	datalog.PossibleHelper: {"can occur", "cannot occur"},
	datalog.OccursHelper:   {"occurs", "does not occur"},
	datalog.DeleteHelper:   {"is deleted", "is not deleted"},
	datalog.BeatenHelper:   {"loses to another value", "does not lose to another value"},
	datalog.KeptHelper:     {"has a value from the previous round", "does not have a value from the previous round"},
	datalog.GroupHelper:    {"is needed", "is not needed"},
	datalog.NonzeroHelper:  {"", "does not match anything"},
	datalog.CountHelper:    {"", "has no value that satisfies the rule"},
	datalog.RoleHelper:     {"holds", "does not hold"},
	datalog.WaitingHelper:  {"is in the queue", "is not in the queue"},
	datalog.DeferredHelper: {"waits for its turn", "does not wait for its turn"},
	datalog.ArrivedHelper:  {"arrives", "does not arrive"},
	datalog.BranchHelper:   {"has a branch that holds", "has no branch that holds"},
	datalog.LeadingHelper:  {"starts with these values", "does not start with these values"},

	datalog.InboxHelper:      {"is ready for delivery", "is not ready for delivery"},
	datalog.OfferedHelper:    {"is offered", "is not offered"},
	datalog.CarriedHelper:    {"comes from the previous round", "does not come from the previous round"},
	datalog.NextHelper:       {"is stored for the next round", "is not stored for the next round"},
	datalog.VersionHelper:    {"was stored since the last sync", "was not stored since the last sync"},
	datalog.FreshHelper:      {"has an unsynced insertion", "has no unsynced insertion"},
	datalog.UnsyncedHelper:   {"is unsynced at an outage", "is not unsynced at an outage"},
	datalog.LosesHelper:      {"has a lost write", "has no lost write"},
	datalog.LostHelper:       {"is lost in the outage", "is not lost in an outage"},
	datalog.RevertibleHelper: {"has an unsynced change at an outage", "has no unsynced change at an outage"},
	datalog.RevertsHelper:    {"has a lost change", "has no lost change"},
	datalog.RevertedHelper:   {"returns in the outage", "does not return in an outage"},
	datalog.AmbiguousHelper:  {"reverts to several values", "reverts to at most one value"},
	datalog.FailingHelper:    {"is about to have an outage", "is not about to have an outage"},
	datalog.BuiltinHelper:    {"holds", "does not hold"},
	datalog.BeginsHelper:     {"begins", "does not begin"},
	datalog.RemainingHelper:  {"continues", "does not continue"},
	datalog.StepHelper:       {"has a clock fault", "has no clock fault"},
	datalog.OffsetHelper:     {"is ahead", "is not ahead by that much"},
	datalog.StartHelper:      {"starts ahead", "does not start ahead by that much"},
	datalog.StallsHelper:     {"is paused before its messages leave", "is not paused before its messages leave"},
	datalog.OutboxHelper:     {"is waiting to be sent", "is not waiting to be sent"},
	datalog.TimedHelper:      {"is due", "is not due"},
	datalog.SyncsHelper:      {"syncs its disk", "does not sync its disk"},
	datalog.CrowdedHelper:    {"has several values", "has at most one value"},
	datalog.AloneHelper:      {"was the only value since the last sync", "was not the only value since the last sync"},
	datalog.DurableHelper:    {"has lost writes from here on", "has no lost writes from here on"},
	datalog.MarkedHelper:     {"is the last durable value", "is not marked as the last durable value"},
	datalog.AnchorHelper:     {"is read at an absolute time", "is not read at an absolute time"},

	datalog.LoseHelper:      {"is kept from arriving", "is not kept from arriving"},
	datalog.ArriveHelper:    {"arrives late", "does not arrive late"},
	datalog.SentHelper:      {"is sent", "is not sent"},
	datalog.PoolHelper:      {"was sent earlier", "was not sent earlier"},
	datalog.BindingHelper:   {"has an arriving contribution", "has no arriving contribution"},
	datalog.CrashedHelper:   {"has crashed", "has not crashed"},
	datalog.HoldHelper:      {"is delayed", "is not delayed"},
	datalog.OutlastedHelper: {"has a longer delay", "has no longer delay"},
	datalog.TransitHelper:   {"is in transit", "is not in transit"},
	datalog.CopiesHelper:    {"has that many delayed copies", "does not have that many delayed copies"},
	datalog.FlushHelper:     {"has all its delayed copies arrive", "does not have all its delayed copies arrive"},

	datalog.BacklogHelper:   {"is left from the previous round", "is not left from the previous round"},
	datalog.PresentHelper:   {"arrives or is in the queue", "neither arrives nor is in the queue"},
	datalog.MergedHelper:    {"merges with a waiting copy", "does not merge with a waiting copy"},
	datalog.EligibleHelper:  {"can be handled", "cannot be handled"},
	datalog.CandidateHelper: {"is considered for handling", "is not considered for handling"},
	datalog.TakenHelper:     {"is handled", "is not handled"},
	datalog.DueHelper:       {"is due in this pass", "is not due in this pass"},
	datalog.UnfairHelper:    {"would overtake unfairly", "would not overtake unfairly"},
	datalog.OvertookHelper:  {"has let a newer message overtake", "has not let a newer message overtake"},
	datalog.StarvesHelper:   {"is unfair", "is fair"},
	datalog.LatestHelper:    {"has received messages on that link", "has received no message on that link"},
	datalog.TurnHelper:      {"passes a test of its order", "fails a test of its order"},

	datalog.CalmHelper:      {"has come", "has not come"},
	datalog.BeganHelper:     {"has passed", "has not passed"},
	datalog.SeenHelper:      {"has had a tuple early enough", "has had no tuple early enough"},
	datalog.AgeHelper:       {"has held for that long", "has not held for that long"},
	datalog.AgedHelper:      {"had held for that long in the previous round", "had not held for that long in the previous round"},
	datalog.WaitedHelper:    {"held in the previous round", "did not hold in the previous round"},
	datalog.EndedHelper:     {"has just ended", "has not just ended"},
	datalog.LastedHelper:    {"has held from EFF to the previous round", "has not held from EFF to the previous round"},
	datalog.OverdueHelper:   {"is overdue", "is not overdue"},
	datalog.LateHelper:      {"has an overdue tuple", "has no overdue tuple"},
	datalog.ExercisedHelper: {"is checked", "is not checked"},
	datalog.ClearedHelper:   {"is transient", "is not transient"},

	datalog.ArmedHelper:   {"runs", "does not run"},
	datalog.TickHelper:    {"has a certain age", "does not have a certain age"},
	datalog.TimeoutHelper: {"expires", "does not expire"},

	datalog.RecordedHelper:  {"enters the history", "does not enter the history"},
	datalog.JudgedHelper:    {"has a new result to check", "has no new result to check"},
	datalog.UnorderedHelper: {"has no valid order", "has no new result that rules out every order"},
	datalog.CrossingHelper:  {"has a certain order across keys", "does not have a certain order across keys"},
	datalog.MonitorHelper:   {"has a certain form", "does not have a certain form"},

	datalog.LeavingHelper:   {"is sent", "is not sent"},
	datalog.EnclosedHelper:  {"is sent with a header", "is not sent with a header"},
	datalog.HistoryHelper:   {"was sent earlier", "was not sent earlier"},
	datalog.OrphanedHelper:  {"is sent without a header", "is not sent without a header"},
	datalog.ContestedHelper: {"has two headers", "has at most one header"},
	datalog.AddedHelper:     {"is added to a resent header", "is not added to a resent header"},
	datalog.RemovedHelper:   {"is missing from a resent header", "is not missing from a resent header"},
	datalog.MixedHelper:     {"is in only some waiting copies", "is in all waiting copies or none"},
}

// valueClaims replaces [helperClaims] in a diagram, which can continue the phrase with a value.
//
//exhaustive:ignore
var valueClaims = map[datalog.Purpose][2]string{
	datalog.TickHelper:   {"has age", "does not have age"},
	datalog.OffsetHelper: {"is ahead", "is not ahead"},
	datalog.StartHelper:  {"starts ahead", "does not start ahead"},
}

// helperClaim returns the verb phrase, such as "is deleted", for a tuple of a relation that
// desugaring generates. kind is Holds or Missing.
func helperClaim(p *datalog.Program, f datalog.Fact, kind Kind) string {
	if claim := helperClaims[p.Relations[f.Relation].Purpose][kind]; claim != "" {
		return claim
	}
	return "is " + f.Args[len(f.Args)-1].String()
}

// countText formats the count<…> expression that a generated relation implements, with the values
// of one of its tuples. It returns "" for other relations.
func countText(p *datalog.Program, id datalog.RelID, args []datalog.Value) string {
	purpose := p.Relations[id].Purpose
	if purpose != datalog.CountHelper && purpose != datalog.NonzeroHelper && purpose != datalog.GroupHelper {
		return ""
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		last, aggregates, head := len(r.Head.Args)-1, r.Aggregates(), r.Head.Relation
		if aggregates && r.Head.Args[last].Aggregate == datalog.Sum && p.Relations[head].For != "" {
			r = p.Expansion(r)[0] // the count has several variables
		}
		first := r.Body[0]
		grouped := first.Kind == datalog.Positive && p.Relations[first.Atom.Relation].Purpose == datalog.GroupHelper
		switch {
		case head == id && purpose == datalog.CountHelper && !aggregates:
			return countText(p, first.Atom.Relation, args)
		case !aggregates || (head != id && !(grouped && first.Atom.Relation == id)):
			continue
		}
		values := make([]datalog.Value, len(r.Vars))
		for j, column := range r.Head.Args[:last] {
			if column.Term.Kind == datalog.Variable {
				values[column.Term.Var] = args[j]
			}
		}
		shown := eval.Shown(r, values)
		var premises []string
		for j, l := range r.Body {
			if j > 0 || !grouped {
				if l.Kind != datalog.Comparison {
					l.Atom.Relation = p.Delivered(l.Atom.Relation)
				}
				premises = append(premises, p.FormatLiteral(shown, l))
			}
		}
		var counted []string
		for _, column := range r.Head.Args[last:] {
			counted = append(counted, column.Term.Format(r.Vars))
		}
		return "count<" + strings.Join(counted, ", ") + " : " + strings.Join(premises, ", ") + ">"
	}
	return ""
}

// nodeSubjects has the sentence subject for each generated relation that describes a node.
// For the other purposes, see helperSubject.
//
//exhaustive:ignore
var nodeSubjects = map[datalog.Purpose]string{
	datalog.BeginsHelper: "a pause of %s", datalog.RemainingHelper: "a pause of %s",
	datalog.StepHelper: "the clock of %s", datalog.OffsetHelper: "the clock of %s", datalog.FailingHelper: "%s",
	datalog.StartHelper: "the clock of %s", datalog.StallsHelper: "%s", datalog.SyncsHelper: "%s",
	datalog.OvertookHelper: "the queue of %s", datalog.StarvesHelper: "the queue of %s", datalog.TurnHelper: "the queue of %s",
	datalog.LatestHelper: "the queue of %s", datalog.CrashedHelper: "%s",
}

func (t *textWriter) purpose(n *Node) datalog.Purpose {
	return t.graph.Program.Relations[n.Relation].Purpose
}

// helperSubject describes a tuple of a generated relation in terms of its source relation.
func helperSubject(p *datalog.Program, f datalog.Fact) string {
	helper := p.Relations[f.Relation]
	if helper.Purpose.HasTuples() {
		served, _ := p.Lookup(helper.For)
		payload := p.Payload(f.Relation, f.Args)
		tuple := datalog.FormatTuple(helper.For, payload[len(payload)-p.Relations[served].Arity():])
		if envelope := f.Args[len(payload):]; len(envelope) > 0 && envelope[0].Type() == datalog.Text && !slices.Contains(payload, envelope[0]) {
			return failure.MessageName(tuple, envelope[0].Text())
		}
		return tuple
	} else if form, ok := nodeSubjects[helper.Purpose]; ok {
		return fmt.Sprintf(form, show(f.Args[0]))
	} else if helper.Purpose.OfTimer() {
		return timerSubject(helper, f.Args)
	} else if helper.Purpose.OfMonitor() {
		return "the history of " + helper.For
	} else if helper.Purpose == datalog.CalmHelper || helper.Purpose == datalog.BeganHelper {
		return "EFF"
	} else if helper.Purpose == datalog.RoleHelper {
		return datalog.FormatTuple(helper.For, f.Args[1:])
	} else if helper.Purpose == datalog.LeadingHelper {
		return "the winning tuple of " + datalog.FormatTuple(helper.For, f.Args)
	} else if helper.Purpose == datalog.BuiltinHelper {
		name, _, _ := strings.Cut(helper.Name, ".")
		return datalog.FormatTuple(name, f.Args)
	}
	return cmp.Or(countText(p, f.Relation, f.Args), helper.For)
}

// Phrase describes a tuple or pattern in terms of the source program, without its time. For a
// source or built-in relation, subject is the tuple and predicate is empty. For a helper relation,
// predicate states what its presence or absence means, such as "is deleted" or "is not deleted".
func Phrase(p *datalog.Program, f datalog.Fact, holds bool) (subject, predicate string) {
	helper, kind := p.Relations[f.Relation], Missing
	if helper.For == "" {
		return datalog.FormatTuple(helper.Name, f.Args), ""
	}
	if holds {
		kind = Holds
	}
	subject, predicate = helperSubject(p, f), helperClaim(p, f, kind)
	// A diagram has no surrounding text, so it needs the columns that distinguish similar tuples.
	// This refines helperClaims, which covers every purpose.
	//exhaustive:ignore
	switch helper.Purpose {
	case datalog.BuiltinHelper, datalog.RoleHelper:
		predicate = ""
	case datalog.FreshHelper, datalog.AmbiguousHelper, datalog.KeptHelper, datalog.CrowdedHelper:
		served, _ := p.Lookup(helper.For)
		pattern := make([]datalog.Value, p.Relations[served].Arity())
		for i, v := range f.Args {
			if key := p.Relations[served].Key; key != nil {
				i = key[i]
			}
			pattern[i] = v
		}
		subject = datalog.FormatTuple(helper.For, pattern)
	case datalog.TickHelper:
		// Of the steps of a timer, only its age reaches the next round.
		carries := func(r datalog.Rule) bool { return r.Head.Relation == f.Relation && r.Timing == datalog.Inductive }
		if age := f.Args[len(f.Args)-1]; age.Type() == datalog.Integer && slices.ContainsFunc(p.Rules, carries) {
			predicate = valueClaims[helper.Purpose][kind] + " " + age.String()
		}
	case datalog.OffsetHelper, datalog.StartHelper:
		predicate = valueClaims[helper.Purpose][kind]
		if !isPattern(f.Args[1:]) {
			predicate += " by " + f.Args[1].String()
		}
	}
	return subject, predicate
}

// reasonsBehind looks through the skipped helpers in some derivations, and returns the goals that it keeps.
func (t *textWriter) reasonsBehind(ways []family, skip func(datalog.Purpose) bool, keep func(*Node) bool) (reasons []family) {
	seen := map[NodeID]bool{}
	var visit func(NodeID)
	visit = func(id NodeID) {
		if seen[id] {
			return
		}
		seen[id] = true
		n := t.graph.Node(id)
		if (n.Kind == Holds || n.Kind == Missing) && !skip(t.purpose(n)) {
			if keep(n) {
				reasons = append(reasons, family{id})
			}
			return
		}
		for _, child := range n.Children {
			visit(child)
		}
	}
	for _, way := range ways {
		for _, id := range way {
			visit(id)
		}
	}
	return reasons
}

// choiceReasons returns the options and inputs that decide a nondeterministic choice. They are
// printed instead of the given derivations, whose rules are compiler-generated.
func (t *textWriter) choiceReasons(ways []family) (reasons []family) {
	for _, w := range ways {
		if kind := t.graph.Node(w[0]).Kind; kind != Fired && kind != Blocked {
			continue
		}
		for _, premise := range t.premises(w) {
			n := t.graph.Node(premise[0])
			known := slices.ContainsFunc(reasons, func(f family) bool { return slices.Equal(f, premise) })
			if !known && (n.Kind == Holds || (n.Kind == Missing && t.purpose(n) == datalog.OptionHelper)) {
				reasons = append(reasons, premise)
			}
		}
	}
	return reasons
}
