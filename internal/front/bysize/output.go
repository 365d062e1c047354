package bysize

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"molly/export/wire"
	"molly/internal/spec/claim"
	"molly/internal/spec/roles"
)

// Describe writes the size of a row, as in "5 nodes in the role server".
func (t *Table) Describe(row int) string { return t.describe(t.Rows[row : row+1]) }

func (t *Table) describe(rows []Row) string {
	sizes := roles.Sizes{Role: t.Role.Name}
	for _, row := range rows {
		sizes.Counts = append(sizes.Counts, row.Size)
	}
	return sizes.Describe()
}

// Sentence states the verdict, without its keyword. A pass has the conditions of every row.
func (t *Table) Sentence() string {
	switch t.Verdict() {
	case Counterexample:
		return fmt.Sprintf("%s can violate its invariant with %s", t.Name, t.Describe(t.Weakest()))
	case Inconclusive:
		open := slices.DeleteFunc(slices.Clone(t.Rows), func(r Row) bool { return r.Verdict == Proved || r.Verdict == Certified })
		return fmt.Sprintf("no violation was found in %s, but there is no pass for %s", t.Name, t.describe(open))
	}
	var claims []*claim.Claim
	for _, row := range t.Rows {
		claims = append(claims, row.Claim)
	}
	text := fmt.Sprintf("%s has a proof for %s", t.Name, t.describe(t.Rows))
	if t.Verdict() == Certified {
		text = fmt.Sprintf("%s passes for %s, but not for all run lengths", t.Name, t.describe(t.Rows))
	}
	return WithConditions(text, claims)
}

// WithConditions appends the limits and conditions of every claim to a sentence about all of them.
func WithConditions(sentence string, claims []*claim.Claim) string {
	var conditions []string
	for _, c := range claims {
		for _, condition := range slices.Concat(c.Limits(), c.Conditions()) {
			if !slices.Contains(conditions, condition) {
				conditions = append(conditions, condition)
			}
		}
	}
	if conditions == nil {
		return sentence
	}
	return sentence + " (" + strings.Join(conditions, ", ") + ")"
}

// result is the text of a row.
func (r Row) result() string {
	if r.Claim != nil {
		return r.Claim.Short()
	}
	return string(r.Verdict)
}

// WriteRows writes the table that follows the first line.
func (t *Table) WriteRows(w io.Writer) error {
	var b strings.Builder
	b.WriteString("\nSize  Result\n")
	for _, row := range t.Rows {
		fmt.Fprintf(&b, "%-4d  %s\n", row.Size, row.result())
		if row.Remark != "" {
			fmt.Fprintf(&b, "        %s\n", row.Remark)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// Document returns the JSON form, without the documents of the single sizes.
func (t *Table) Document() wire.Sizes {
	out := wire.Sizes{Schema: wire.Schema, Verdict: string(t.Verdict()), Role: t.Role.Name}
	for _, row := range t.Rows {
		out.Sizes = append(out.Sizes, wire.Size{Size: row.Size, Verdict: string(row.Verdict), Remark: row.Remark})
	}
	return out
}
