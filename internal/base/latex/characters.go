package latex

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// sources pairs characters with their math source, if the table of symbols has none or a worse one.
// TeX has no commands for the Greek letters that look like Latin ones.
const sources = `ε \varepsilon ϵ \epsilon φ \varphi ϕ \phi ϑ \vartheta ς \varsigma ο o µ \mu
	Α \mathrm{A} Β \mathrm{B} Ε \mathrm{E} Ζ \mathrm{Z} Η \mathrm{H} Ι \mathrm{I} Κ \mathrm{K}
	Μ \mathrm{M} Ν \mathrm{N} Ο \mathrm{O} Ρ \mathrm{P} Τ \mathrm{T} Υ \Upsilon Χ \mathrm{X}
	∅ \emptyset ∈ \in ∉ \notin ∪ \cup ⊂ \subset ⊆ \subseteq ∀ \forall ∃ \exists ⟨ \langle ⟩ \rangle
	₀ _0 ₁ _1 ₂ _2 ₃ _3 ₄ _4 ₅ _5 ₆ _6 ₇ _7 ₈ _8 ₉ _9
	⁰ ^0 ¹ ^1 ² ^2 ³ ^3 ⁴ ^4 ⁵ ^5 ⁶ ^6 ⁷ ^7 ⁸ ^8 ⁹ ^9 ` + "\u2126 \\Omega"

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

// signs has the text source of punctuation and common operators.
var signs = map[rune]string{
	'→': `$\rightarrow$`, '←': `$\leftarrow$`, '↑': `$\uparrow$`, '↓': `$\downarrow$`,
	'≤': `$\leq$`, '≥': `$\geq$`, '≠': `$\neq$`, '×': `$\times$`, '−': `$-$`, '·': `$\cdot$`,
	'✓': `$\surd$`,
	'¬': `$\neg$`, '∨': `$\vee$`, '∧': `$\wedge$`, 'Δ': `$\Delta$`, '∞': `$\infty$`, '′': `$'$`,
	'…': `\ldots{}`, '†': `\dag{}`, '•': `$\bullet$`, '«': `$\ll$`, '»': `$\gg$`, '\u00a0': `~`,
	'–': `--`, '—': `---`, '‘': "{`}", '’': `{'}`, '“': "``", '”': `''`,
}

const (
	// The default font encoding OT1 lacks the first group of letters, and misprints the second in a
	// fixed-width font. LaTeX always knows the encoding T1.
	needsT1 = "ÐÞðþĄąĐđĘęĮįŊŋŲų" + "ĊċĖėĠġİŁłŐőŰűŻż"
	// pdfLaTeX has all other characters from U+00A1 to U+017F.
	undefined = "ĦħĸĿŀŉŦŧſ"
)

// Text returns the text that typesets a non-ASCII character without any package, or "". [Source] may
// then have a formula for it.
func Text(r rune) string {
	switch {
	case signs[r] != "":
		return signs[r]
	case strings.ContainsRune(needsT1, r):
		return `{\ifdefined\Umathcode\else\fontencoding{T1}\selectfont\fi ` + string(r) + "}"
	case strings.ContainsRune(undefined, r) || Source(r) != "":
		return ""
	case (0xa1 <= r && r <= 0x17f) || strings.ContainsRune("ȘșȚț€", r):
		return string(r)
	}
	return ""
}

// Lacks returns the characters of a LaTeX source, outside its comment lines, that only LuaLaTeX and
// XeLaTeX can set.
func Lacks(source string) string {
	var missing []rune
	for line := range strings.Lines(source) {
		if strings.HasPrefix(strings.TrimSpace(line), "%") {
			continue
		}
		for _, r := range line {
			if r > unicode.MaxASCII && !slices.Contains(missing, r) && Text(r) == "" && Source(r) == "" {
				missing = append(missing, r)
			}
		}
	}
	return string(missing)
}

// Character returns the text for a non-ASCII character. If pdfLaTeX lacks it, it prints the code.
func Character(r rune) string {
	if text := Text(r); text != "" {
		return text
	}
	if formula := Source(r); formula != "" {
		return "$" + formula + "$"
	}
	return fmt.Sprintf(`{\ifdefined\Umathcode %c\else U+%04X\fi}`, r, r)
}

// Formula rewrites the non-ASCII characters of a formula, which LaTeX does not accept in math.
func Formula(source string) string {
	return replaceNonASCII(source, func(r rune) string {
		if formula := Source(r); formula != "" {
			return `{\ensuremath{` + formula + "}}" // it may be in the argument of \text
		}
		return `{\mbox{` + Character(r) + "}}"
	})
}

func replaceNonASCII(text string, replacement func(rune) string) string {
	var b strings.Builder
	for _, r := range text {
		if r > unicode.MaxASCII {
			b.WriteString(replacement(r))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}
