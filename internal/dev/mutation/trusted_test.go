package mutation

// These tests run no search for proofs, or require the reason for a rejection. So the validation of
// a proof on concrete runs cannot hide a bug from them. With -short, -run enables no slow test.
const (
	translationTests = "./internal/proof/trusted/translate"
	sentsetTests     = "./internal/proof/trusted/sentset"
	claimTests       = "./verify/prove -short -run ^TestForgedClaimsAreRejected$"
	timedPartTests   = "./verify/prove -short -run ^TestTimedParts"
)

const (
	checker = "internal/proof/trusted/proofcheck/"
	sentset = "internal/proof/trusted/sentset/"
)

// trusted has bugs in the checkers and the translation on which a proof rests. The first tier must
// kill each of them.
var trusted = []mutant{
	{
		name: "an invariant need not hold initially", file: checker + "clauses.go",
		old: "if c.Initial() {", new: "if c.Initial() && false {", packages: "./" + checker,
	},
	{
		name: "a certificate may list other invariants", file: checker + "claim.go",
		old: "!slices.Equal(InvariantNames(p), c.Properties)", new: "false", packages: claimTests,
	},
	{
		name: "a recovery time may have a cap on the whole run", file: checker + "claim.go",
		old: "c.CapsUntilEFF != (len(c.Caps) > 0 && c.Recovery > 0)", new: "false", packages: claimTests,
	},
	{
		name: "the progress of interleaved steps is not checked", file: checker + "steps.go",
		old: "err != nil || !progress {", new: "err != nil || !progress || true {", packages: claimTests,
	},
	{
		name: "timed lemmas may claim progress", file: checker + "lemmas.go",
		old: `c.Abstraction.Timing != "" && c.Abstraction.Progress != nil`, new: "false", packages: claimTests,
	},
	{
		name: "lemmas of safety may claim progress", file: checker + "lemmas.go",
		old: "(!OnlySafety(p) || c.Recovery != 0):", new: "false:", packages: claimTests,
	},
	{
		name: "a delayed message is never duplicated", file: translation + "environment.go",
		old: "gap <= spec.CopyDelay();", new: "gap <= spec.CopyDelay() && d == 0;", packages: translationTests,
	},
	{
		name: "an outage lasts one round", file: translation + "environment.go",
		old: `s.input(FreeInput, n.name+" stays down")`, new: "circuit.False", packages: translationTests,
	},
	{
		name: "a node restarts at most once", file: translation + "environment.go",
		old: "if !spec.RepeatsFailures() {", new: "if true {", packages: translationTests,
	},
	{
		name: "the next state cannot overflow", file: translation + "properties.go",
		old: "c.Or(unsafe, run.OverflowNext)", new: "unsafe", packages: translationTests,
	},
	{
		name: "a sum may read a saturated timer", file: translation + "timer.go",
		old: "if positive && sums {", new: "if positive && sums && false {", packages: translationTests,
	},
	{
		name: "a negation does not compare a timer", file: translation + "timer.go",
		old: "if !positive {", new: "if false {", packages: translationTests,
	},
	{
		name: "a count may read a saturated timer", file: translation + "timer.go",
		old: "(r.Aggregates() && !extreme)", new: "(r.Aggregates() && !extreme && false)", packages: translationTests,
	},
	{
		name: "crashes end a round early", file: translation + "environment.go",
		old: "spec.CrashUntil+1-ahead", new: "spec.CrashUntil-ahead", packages: translationTests,
	},
	{
		name: "unfairness before EFF exempts a run", file: translation + "properties.go",
		old: "c.And(s.stopped, s.Some(run.Tuples(starving), nil))", new: "s.Some(run.Tuples(starving), nil)",
		packages: translationTests,
	},
	{
		name: "an aggregate in a message is accepted under duplication", file: translation + "model.go",
		old: "(m.Spec.Delay > 0 || m.Spec.Twice)", new: "m.Spec.Delay > 0", packages: translationTests,
	},
	{
		name: "a part arrives with any version of its header", file: sentset + "parts.go",
		old: "return !slices.Equal(m.enclosed(d, part, m.Universe[h]).Args, part.Args)",
		new: "return false", packages: sentsetTests,
	},
	{
		name: "a part is recorded for a header that is not sent", file: sentset + "parts.go",
		old: "c.And(part.lit, header.lit)",
		new: "c.And(part.lit, part.lit)", packages: sentsetTests,
	},
	{
		name: "only the last rule sends a part", file: sentset + "parts.go",
		old: "list[i].lit = b.Circuit.Or(list[i].lit, s.lit)",
		new: "list[i].lit = circuit.False", packages: sentsetTests,
	},
	{
		name: "parts are tied under pauses", file: sentset + "parts.go",
		old: "m.LooseParts || m.Spec.PausesHoldMessages() ||",
		new: "m.LooseParts ||", packages: sentsetTests,
	},
	{
		name: "parts are tied in a queue with late messages", file: sentset + "parts.go",
		old: "m.Program.PairsOnArrival(d, m.Spec)",
		new: "false", packages: sentsetTests,
	},
	{
		name: "a part may have no header", file: sentset + "part_errors.go",
		old: "c.And(part.lit, sent[1].Not())",
		new: "circuit.False", packages: sentsetTests,
	},
	{
		name: "a part may have two headers", file: sentset + "part_errors.go",
		old: "c.And(part.lit, sent[2])",
		new: "circuit.False", packages: sentsetTests,
	},
	{
		name: "a header may lose a part", file: sentset + "part_errors.go",
		old: "append(changes, removed, added)",
		new: "append(changes, c.And(removed, circuit.False), added)", packages: sentsetTests,
	},
	{
		name: "a header may gain a part", file: sentset + "part_errors.go",
		old: "append(changes, removed, added)",
		new: "append(changes, removed, c.And(added, circuit.False))", packages: sentsetTests,
	},
	{
		name: "a part declaration is ignored under async", file: sentset + "inert_parts.go",
		old: "if spec.Async || ", new: "if ", packages: sentsetTests,
	},
	{
		name: "a part declaration is ignored on a reliable network", file: sentset + "inert_parts.go",
		old: "if spec.Async || ", new: "if (spec.Async && !spec.Reliable) || ", packages: sentsetTests,
	},
	{
		name: "the part declaration of a queued header is ignored", file: sentset + "inert_parts.go",
		old: "q.Relations, d.Header)", new: "q.Relations, d.Relation)", packages: sentsetTests,
	},
	{
		name: "a system ignores part declarations without the field", file: sentset + "rules.go",
		old: "if m.IgnoresParts {", new: "if m.IgnoresParts || m.Timing > Untimed {", packages: sentsetTests,
	},
	{
		name: "a recorded part may hold times", file: "internal/proof/trusted/relative/columns.go",
		old: "{d.Header, d.Relation}", new: "{d.Header}", packages: sentsetTests,
	},
	{
		name: "a proof that ignores parts covers every network", file: "internal/proof/trusted/extent/extent.go",
		old: " && !a.IgnoresParts {", new: " {", packages: timedPartTests,
	},
	{
		name: "a proof that ignores parts excludes no-header", file: "verify/prove/induction.go",
		old: "if !x.abstract.IgnoresParts {", new: "if true {", packages: timedPartTests,
	},
}
