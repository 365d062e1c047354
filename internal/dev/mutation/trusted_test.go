package mutation

// These tests run no search for proofs, or require the reason for a rejection. So the validation of
// a proof on concrete runs cannot hide a bug from them. With -short, -run enables no slow test.
const (
	translationTests = "./verify/prove/internal/translate"
	claimTests       = "./verify/prove -short -run ^TestForgedClaimsAreRejected$"
)

const checker = "verify/prove/internal/proofcheck/"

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
}
