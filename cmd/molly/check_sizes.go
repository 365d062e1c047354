package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly"
	"molly/export/text"
	"molly/export/wire"
	"molly/internal/decide"
	"molly/internal/front/bysize"
	"molly/internal/front/cli"
	"molly/internal/front/terminal"
	"molly/internal/legacy"
	"molly/internal/spec/claim"
	"molly/internal/spec/roles"
	"molly/verify/certify"
)

// checkSizes is check-certificate for a file with the proofs of several sizes.
func (t *tool) checkSizes(ctx context.Context, k *certificateCheck, program *molly.Program, all *bysize.Certificates) error {
	if why := all.MissesRequest(program); why != "" {
		return t.reject(k, why)
	}
	out := wire.CheckSizes{Schema: wire.Schema, Valid: true, Role: all.Role}
	sizes, programs := roles.Sizes{Role: all.Role}, []*molly.Program{}
	var theorems []*decide.Theorem
	var claims []*claim.Claim
	line := terminal.NewProgress(t.Stderr, 0)
	defer line.End()
	for i, proof := range all.Proofs {
		line.Say(fmt.Sprintf("checking proof %d of %d", i+1, len(all.Proofs)))
		resized, size, err := all.ProgramOf(ctx, program, proof)
		var read legacy.Reading
		if err == nil {
			read, err = k.checkProof(ctx, resized, proof)
		}
		if invalid, is := errors.AsType[*certify.InvalidError](err); is {
			line.End()
			return t.reject(k, fmt.Sprintf("proof %d of %d: %s", i+1, len(all.Proofs), invalid.Text))
		} else if err != nil {
			return err
		}
		if read.Outdated() {
			line.End()
			t.warnOfMeanings(read)
			return cli.Exit(exitInconclusive, fmt.Sprintf("proof %d of %d: %s", i+1, len(all.Proofs), legacy.Advice("prove")))
		}
		// The first line states one result, so no proof may cover less than the others.
		if !slices.Equal(proof.Properties, all.Proofs[0].Properties) {
			line.End()
			return t.reject(k, "its proofs differ in their invariants")
		}
		sizes.Counts, programs = append(sizes.Counts, size), append(programs, resized)
		theorem := decide.OfCertificate(ctx, resized.Datalog(), proof)
		theorems, claims = append(theorems, theorem), append(claims, theorem.Claim)
		out.Sizes = append(out.Sizes, wire.CheckedSize{Size: size, Proof: wire.ValidProof(resized.Datalog(), proof, theorem)})
	}
	line.End()
	if all.Proofs[0].Omitted(program.Datalog()) != nil {
		t.Complain("warning: the certificate proves only some invariants of " + program.Name())
	}
	if k.sources.json {
		return wire.Encode(&t.Out, out)
	}
	sentence := bysize.WithConditions("the certificate has a proof for "+sizes.Describe(), claims)
	fmt.Fprintf(&t.Out, "%s: %s\n", t.style.Paint(text.Good, "valid"), sentence)
	var err error
	for i, proof := range all.Proofs {
		fmt.Fprintf(&t.Out, "\nWith %s:\n", roles.Sizes{Role: all.Role, Counts: sizes.Counts[i : i+1]}.Describe())
		err = cmp.Or(err, text.CheckedProof(&t.Out, t.style, program.Name(), programs[i].Datalog(), proof, theorems[i]))
	}
	return err
}
