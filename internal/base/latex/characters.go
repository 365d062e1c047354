package latex

import (
	"slices"
	"strings"
)

// sources pairs characters with their math source, if the table of symbols has none or a worse one.
// TeX has no commands for the Greek letters that look like Latin ones.
const sources = `ε \varepsilon ϵ \epsilon φ \varphi ϕ \phi ϑ \vartheta ς \varsigma ο o µ \mu
	Α \mathrm{A} Β \mathrm{B} Ε \mathrm{E} Ζ \mathrm{Z} Η \mathrm{H} Ι \mathrm{I} Κ \mathrm{K}
	Μ \mathrm{M} Ν \mathrm{N} Ο \mathrm{O} Ρ \mathrm{P} Τ \mathrm{T} Υ \Upsilon Χ \mathrm{X}
	∅ \emptyset ∈ \in ∉ \notin ∪ \cup ⊂ \subset ⊆ \subseteq ∀ \forall ∃ \exists ⟨ \langle ⟩ \rangle
	₀ _0 ₁ _1 ₂ _2 ₃ _3 ₄ _4 ₅ _5 ₆ _6 ₇ _7 ₈ _8 ₉ _9`

// Source returns the formula that typesets a non-ASCII character without any package, or "".
func Source(r rune) string {
	pairs := strings.Fields(sources)
	if i := slices.Index(pairs, string(r)); i >= 0 {
		return pairs[i+1]
	}
	pairs = strings.Fields(symbols)
	if i := slices.Index(pairs, string(r)); i > 0 {
		return `\` + pairs[i-1]
	}
	return ""
}
