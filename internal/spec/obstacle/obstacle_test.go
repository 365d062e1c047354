package obstacle_test

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/spec/obstacle"
)

// A kind is its wording, so two kinds with the same words would be one.
func TestKindsAreDistinctAndUseKnownFields(t *testing.T) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "kinds.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]string{}
	for _, declaration := range file.Decls {
		for _, spec := range declaration.(*ast.GenDecl).Specs {
			constant := spec.(*ast.ValueSpec)
			value, err := types.Eval(files, nil, token.NoPos, types.ExprString(constant.Values[0]))
			if err != nil {
				t.Fatal(err)
			}
			name, wording := constant.Names[0].Name, value.Value.ExactString()
			if other, taken := names[wording]; taken {
				t.Errorf("%s and %s have the same wording", name, other)
			}
			names[wording] = name
			if text := obstacle.Kind(wording).New().Error(); strings.ContainsAny(text, "{}") {
				t.Errorf("%s has an unknown field: %s", name, text)
			}
		}
	}
	if len(names) == 0 {
		t.Error("no kinds were found")
	}
}

func TestWording(t *testing.T) {
	at := datalog.Position{File: "a.ded", Line: 3, Column: 1}
	for want, o := range map[string]*obstacle.Obstacle{
		"the rule at a.ded:3 does more than add constants to them":      obstacle.InexactRule.At(at),
		"old ones accumulate in a and b, and rules may still read them": obstacle.Accumulating.In("a", "b"),

		"it was stopped; timed out": obstacle.Stopped.Because(obstacle.OfLimit(context.DeadlineExceeded)),
		// The user's text stays text.
		`no concrete run was found that exercises "{pos}"`: obstacle.NoWitness.Named("{pos}"),
	} {
		if got := o.Error(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestObstaclesMatchByKind(t *testing.T) {
	err := fmt.Errorf("wrapped: %w", obstacle.NoWitness.Named("x"))
	if !obstacle.NoWitness.Has(err) || obstacle.Unexercised.Has(err) || obstacle.Of(err).Name != "x" {
		t.Errorf("%v does not match exactly its own kind", err)
	}
	if obstacle.Of(nil) != nil || obstacle.Of(errors.New("plain")).Error() != "plain" {
		t.Error("Of changes nil, or the text of a plain error")
	}
	if obstacle.Equal(nil, nil) || obstacle.Equal(obstacle.NoWitness.Named("x"), obstacle.NoWitness.Named("y")) {
		t.Error("Equal accepts nil, or different fields")
	}
}

func TestNoObstacleQuotesTheErrorOfAContext(t *testing.T) {
	for _, limit := range []error{context.Canceled, context.DeadlineExceeded} {
		for _, o := range []*obstacle.Obstacle{obstacle.Of(limit), obstacle.UncheckedCap.Because(limit), obstacle.Stopped.Because(obstacle.Other.Because(limit))} {
			if strings.Contains(o.Error(), "context") {
				t.Errorf("the obstacle for %v is %q", limit, o)
			}
		}
	}
}

func TestEdit(t *testing.T) {
	grows := obstacle.ManyValues.In("term")
	const hides = ", which hides any violation that needs further values"
	limited := obstacle.Counters{AreLimited: true}
	for _, c := range []struct {
		set      obstacle.Set
		counters obstacle.Counters
		want     string
	}{
		{obstacle.Set{Proof: obstacle.EffortUsed.New()}, obstacle.Counters{}, ""},
		{obstacle.Set{Proof: grows}, obstacle.Counters{}, "give the rules that increase term a guard, such as K < Max" + hides},
		{obstacle.Set{Proof: grows}, obstacle.Counters{CarryLoad: true}, ""},
		{obstacle.Set{Proof: grows}, limited, "lower the limits of the counters, for example with -D" + hides},
		{obstacle.Set{Proof: grows, Lemmas: obstacle.BoundedTransient.In("waits")}, limited, "declare waits transient without within"},
	} {
		if got := c.set.Edit(c.counters); got != c.want {
			t.Errorf("the edit for %+v is %q, want %q", c.set, got, c.want)
		}
	}
}
