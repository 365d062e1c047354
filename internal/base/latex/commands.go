package latex

import (
	"slices"
	"strings"
)

// symbols pairs commands with their characters, all of which the bundled fonts or the diagrams have.
const symbols = `alpha α beta β gamma γ delta δ epsilon ε varepsilon ε zeta ζ eta η theta θ
	iota ι kappa κ lambda λ mu μ nu ν xi ξ pi π rho ρ sigma σ tau τ upsilon υ phi φ varphi φ chi χ psi ψ omega ω
	Gamma Γ Delta Δ Theta Θ Lambda Λ Xi Ξ Pi Π Sigma Σ Phi Φ Psi Ψ Omega Ω ell ℓ infty ∞ prime ′
	le ≤ leq ≤ ge ≥ geq ≥ ne ≠ neq ≠ approx ≈ equiv ≡ sim ~ neg ¬ lnot ¬ lor ∨ vee ∨ land ∧ wedge ∧
	times × cdot · div ÷ pm ± ast * cap ∩ sum ∑ prod ∏ partial ∂ dagger † bullet • mid | setminus \
	to → rightarrow → gets ← leftarrow ← leftrightarrow ↔ uparrow ↑ downarrow ↓ bot ⊥ perp ⊥ top ⊤
	dots … ldots … cdots … langle ‹ rangle › { { } } _ _ % % # # & & $ $`

// The other commands, by their effect on plain text.
const (
	functions = "min max log ln exp gcd lim sup inf deg Pr"
	fonts     = "mathit mathrm mathsf mathtt mathbf mathcal mathbb boldsymbol operatorname " +
		"text textit textrm textsf texttt textbf textsc mbox"
	spaces = ", ; : quad qquad"
	sizes  = "left right big Big !"
	// These have no plain form.
	typesetOnly = `hat bar tilde vec dot ddot check overline underline widehat widetilde binom mathfrak
		not in notin ni subset subseteq supset supseteq cup bigcup bigcap emptyset varnothing forall exists
		parallel | vdash dashv models prec preceq succ succeq ll gg simeq cong propto
		sqsubseteq sqcup sqcap oplus otimes circ star diamond Box Diamond square checkmark nabla int
		lfloor rfloor lceil rceil bmod pmod mapsto leadsto implies iff Rightarrow Leftarrow Leftrightarrow
		longrightarrow hookrightarrow rightsquigarrow xrightarrow stackrel overset vartheta varrho`
)

// packages lists the commands above that LaTeX itself lacks.
var packages = []struct{ name, commands string }{
	{"amsmath", "text operatorname boldsymbol binom implies xrightarrow overset"},
	{"amssymb", "mathbb mathfrak varnothing Box Diamond square checkmark leadsto rightsquigarrow"},
}

// Packages returns the packages that define the known commands of some formulas.
func Packages(formulas []string) (names []string) {
	tokens := token().FindAllString(strings.Join(formulas, " "), -1)
	for _, p := range packages {
		isUsed := func(command string) bool { return slices.Contains(tokens, `\`+command) }
		if slices.ContainsFunc(strings.Fields(p.commands), isUsed) {
			names = append(names, p.name)
		}
	}
	return names
}

func listed(list, name string) bool { return slices.Contains(strings.Fields(list), name) }

// symbol returns the text of a command without arguments.
func symbol(name string) (text string, ok bool) {
	pairs := strings.Fields(symbols)
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i] == name {
			return pairs[i+1], true
		}
	}
	switch {
	case listed(functions, name):
		return name, true
	case listed(spaces, name) || name == " ":
		return noBreakSpace, true
	}
	return "", listed(sizes, name)
}

func isHarmless(name string) bool {
	_, isSymbol := symbol(name)
	return isSymbol || name == "frac" || name == "sqrt" || listed(fonts, name) || listed(typesetOnly, name)
}
