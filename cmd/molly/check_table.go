package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/front/cli"
	"molly/internal/front/grid"
	"molly/internal/front/terminal"
	"molly/internal/legacy"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/internal/proof/trusted/certify"
	"molly/verify/prove"
)

// checkedCell is a valid proof in the certificate of a table.
type checkedCell struct {
	point   grid.Point
	program *molly.Program
	proof   *prove.Certificate
	theorem *decide.Theorem
	misses  error // why it does not cover the requested failure model, or nil
}

// checkTable is check-certificate for a file with the proofs of several cells.
func (t *tool) checkTable(ctx context.Context, k *certificateCheck, program *molly.Program, all *grid.Certificates) error {
	requested, err := all.Requested(program)
	if err != nil {
		return err
	}
	numbered := func(i int, err error) error {
		if invalid, is := errors.AsType[*certify.InvalidError](err); is {
			return &certify.InvalidError{Text: fmt.Sprintf("proof %d of %d: %s", i+1, len(all.Proofs), invalid.Text)}
		}
		return err
	}
	var cells []checkedCell
	for i := range all.Proofs {
		cell, err := t.checkCell(ctx, k, program, all, i)
		if err != nil {
			return numbered(i, err)
		}
		cells = append(cells, cell)
	}
	for _, group := range requested {
		if !slices.ContainsFunc(group, func(i int) bool { return cells[i].misses == nil }) {
			last := group[len(group)-1]
			return numbered(last, cells[last].misses)
		}
	}
	if all.Proofs[0].Omitted(program.Datalog()) != nil {
		t.Complain("warning: the certificate proves only some invariants of " + program.Name())
	}
	k.reservation = cmp.Or(k.reservation, all.Lacks(program))
	document := checkedDocument(all.Axes, cells, k.reservation)
	return t.conclude(k, document, "The certificate has these results", func() error { return t.printChecked(all.Axes, cells) })
}

func (t *tool) checkCell(
	ctx context.Context, k *certificateCheck, program *molly.Program, all *grid.Certificates, i int,
) (cell checkedCell, err error) {
	line, place := terminal.NewProgress(t.Stderr, 0), fmt.Sprintf("proof %d of %d", i+1, len(all.Proofs))
	line.Say("checking " + place)
	cell.proof = all.Proofs[i]
	cell.program, cell.point, err = all.ProgramOf(ctx, program, cell.proof)
	var read legacy.Reading
	if err == nil {
		validity := certificateCheck{cnf: k.cnf, lrat: k.lrat} // another cell may cover the request
		read, err = validity.checkProof(ctx, cell.program, cell.proof)
	}
	line.End()
	switch {
	case err != nil:
		return cell, err
	case read.Outdated():
		t.warnOfMeanings(read)
		return cell, cli.Exit(exitInconclusive, place+": "+legacy.Advice("prove"))
	case !slices.Equal(cell.proof.Properties, all.Proofs[0].Properties):
		// The first line states one result, so no proof may cover less than the others.
		return cell, &certify.InvalidError{Text: "it has other invariants than the first"}
	case k.settle || k.asked:
		cell.misses = k.checkRequest(read.Program.Datalog(), cell.proof, cell.program.ExpandRoles(k.spec.Settings()))
	}
	variesDelay := slices.ContainsFunc(all.Axes, func(a grid.Axis) bool { return a.Kind == grid.Delay })
	cell.theorem = decide.OfCertificate(ctx, cell.program.Datalog(), cell.proof, variesDelay || k.statesTiming(program))
	return cell, nil
}

func checkedDocument(axes grid.Axes, cells []checkedCell, reservation string) any {
	sizes := wire.CheckSizes{Schema: wire.Schema, Valid: true, Inconclusive: reservation, Role: axes[0].Name}
	table := wire.CheckTable{Schema: wire.Schema, Valid: true, Inconclusive: reservation}
	for i, a := range axes {
		var values []int
		for _, c := range cells {
			values = append(values, c.point[i])
		}
		slices.Sort(values)
		table.Axes = append(table.Axes, wire.Axis{Kind: string(a.Kind), Name: a.Name, Values: slices.Compact(values)})
	}
	for _, c := range cells {
		proof := wire.ValidProof(c.program.Datalog(), c.proof, c.theorem)
		sizes.Sizes = append(sizes.Sizes, wire.CheckedSize{Size: c.point[0], Proof: proof})
		table.Cells = append(table.Cells, wire.CheckedCell{Values: c.point, Proof: proof})
	}
	if axes.OnlySizes() {
		return sizes
	}
	return table
}

func (t *tool) printChecked(axes grid.Axes, cells []checkedCell) (err error) {
	var points []grid.Point
	var claims []*claim.Claim
	for _, c := range cells {
		points, claims = append(points, c.point), append(claims, c.theorem.Claim)
	}
	slices.SortFunc(points, slices.Compare)
	points = slices.CompactFunc(points, slices.Equal)
	sentence := grid.WithConditions("the certificate has a proof for "+axes.Describe(points...), axes, claims)
	fmt.Fprintf(&t.Out, "%s: %s\n", t.style.Paint(text.Good, "valid"), sentence)
	for _, c := range cells {
		fmt.Fprintf(&t.Out, "\nWith %s:\n", axes.Describe(c.point))
		err = cmp.Or(err, text.CheckedProof(&t.Out, t.style, c.program.Name(), c.program.Datalog(), c.proof, c.theorem))
	}
	return err
}
