package mutation

const (
	claimWords = "internal/decide/claim/words.go"
	// Only the default sample of the law runs, because a script with the same sentence would hide its gaps.
	theoremLaw = "./cmd/molly -run TestLawVerdictIsTheTheorem$/boundaries"
)

// wording lists bugs that leave a search right, but make the statement of its pass false.
var wording = []mutant{
	{
		name: "a headline drops its cap", file: claimWords,
		old: "name = UnderCaps(caps) + name", new: "", packages: theoremLaw,
	},
	{
		name: "a scope drops its roles", file: claimWords,
		old: "range c.part.Roles {", new: "range c.part.Roles[:0] {", packages: theoremLaw,
	},
	{
		name: "a further proof drops its cutoffs", file: claimWords,
		old: "range c.newCutoffs() {", new: "range c.newCutoffs()[:0] {", packages: theoremLaw,
	},
	{
		name: "a timing drops its links", file: claimWords,
		old: `if spec.Lossy != "" {`, new: "if false {", packages: theoremLaw,
	},
	{
		name: "a lens drops its conditions", file: "internal/front/lsp/verifier.go",
		old:      `"✓ " + q.Choice.Claim().Short(), nil`,
		new:      `strings.Split("✓ "+q.Choice.Claim().Short(), ", without")[0], nil`,
		packages: theoremLaw,
	},
	{
		name: "the command of a scope drops its roles", file: "internal/output/text/summary.go",
		old: "s = s.withRoles(part.Roles)", new: "", packages: theoremLaw,
	},
}
