package latex

import "testing"

func TestLabels(t *testing.T) {
	for label, want := range map[string]string{
		`costs $5 or $6`:         `costs $5 or $6`,
		`7$ or 8$, $5-$6`:        `7$ or 8$, $5-$6`,
		`$5 for $x_1$`:           `$5 for x₁`,
		`\$x and $2f+1$`:         `$x and 2f+1`,
		`$\frac{n}{2}$`:          `n/2`,
		`$\frac{n+1}{2f}+1$`:     `(n+1)/(2f)+1`,
		`$3\frac12x$`:            `3(1/2)x`,
		`$x^{12}_{i+1}+y^k$`:     `x¹²_(i+1)+y^k`,
		`$\sqrt{n-1}\le\beta'$`:  `√(n-1)≤β′`,
		`$\{\mathit{ok}\}$`:      `{ok}`,
		`$v\ne\bot$`:             `v≠⊥`,
		`$\hat{x}$`:              `$\hat{x}$!\hat`,
		`$\sqrt[3]{x}$ $\frac1$`: `$\sqrt[3]{x}$!\sqrt $\frac1$!\frac`,
	} {
		parts, err := Split(label)
		got := ""
		for _, p := range parts {
			if !p.Math {
				got += p.Text
			} else if text, unsupported := Plain(p.Text); unsupported != "" {
				got += text + "!" + unsupported
			} else {
				got += text
			}
		}
		if err != nil || got != want {
			t.Errorf("%s is %s, %v; want %s", label, got, err, want)
		}
	}
	for _, label := range []string{`$x`, `$$`, `$}{$`, `$a%$`, "$a\rb$", `$x\$`} {
		if _, err := Split(label); err == nil {
			t.Errorf("%q is accepted", label)
		}
	}
}

func TestUnsafe(t *testing.T) {
	for source, want := range map[string]string{
		`\forall x \in \{1\}: \frac{\hat x}{2}`: "", `\input{a}`: `\input`, `\text{\write18{ls}}`: `\write`,
		`^^5cinput a`: "^^", `\in^^70ut`: "^^", `\csname input\endcsname`: `\csname`, `\\`: `\\`, `\@@input`: `\@`,
	} {
		if got := Unsafe(source); got != want {
			t.Errorf("Unsafe(%s) = %q, want %q", source, got, want)
		}
	}
}
