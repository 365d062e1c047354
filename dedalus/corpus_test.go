package dedalus_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/dev/corpus"
)

// TestCorpus compares everything that the package reports about many small programs with
// testdata/corpus. The queries are:
//
//	diagnostics [NAME=VALUE …]  errors or findings, suggestions and fixes, with overridden constants
//	doubts                      the warnings that make a result inconclusive
//	print                       the program as text, and as language version 1 reads it
//	lowered                     the relations, facts and rules after desugaring
//	setting [KEY=VALUE …]       the merged setting and the warnings that depend on it
func TestCorpus(t *testing.T) {
	corpus.Run(t, "testdata/corpus/*.txtar", *update, func(name, source string) (corpus.Answer, error) {
		return func(query string) (string, error) {
			view, args, _ := strings.Cut(query, " ")
			var loader dedalus.Loader
			if view == "diagnostics" {
				loader.Constants = assignments(args)
			}
			p, diagnostics := loader.ParseString(name, source)
			return corpusView(p, diagnostics, view, args), nil
		}, nil
	})
}

func assignments(text string) map[string]string {
	values := map[string]string{}
	for word := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(word, "=")
		values[key] = value
	}
	return values
}

func corpusView(p *dedalus.Program, diagnostics dedalus.Diagnostics, view, args string) string {
	var b strings.Builder
	switch {
	case p == nil:
		writeDiagnostics(&b, diagnostics)
	case view == "diagnostics":
		writeDiagnostics(&b, p.Findings())
		writeDiagnostics(&b, p.Suggestions())
	case view == "doubts":
		if doubt := firstDoubt(p.Findings()); doubt != "" {
			fmt.Fprintf(&b, "doubt: %s\n", doubt)
		}
		fmt.Fprintf(&b, "at load: %v; latched: %v; all: %v\n",
			briefly(diagnostics.Warnings()), briefly(latched(p)), briefly(p.AllFindings()))
	case view == "print":
		fmt.Fprintf(&b, "%slanguage %d; constants %v\n", p, p.Language(), p.Constants())
		if old := p.Version1(); old != nil {
			fmt.Fprintf(&b, "in version 1, never is relation %d instead of %d\n", old.Datalog().Never, p.Datalog().Never)
		}
	case view == "lowered":
		writeLowered(&b, p.Datalog())
	case view == "setting":
		writeSetting(&b, p, args)
	default:
		panic("unknown view " + view)
	}
	return b.String()
}

func writeDiagnostics(b *strings.Builder, list dedalus.Diagnostics) {
	for _, d := range list {
		b.WriteString(strings.TrimSuffix(d.String(), "\n") + "\n")
		for _, fix := range d.Fixes {
			fmt.Fprintf(b, "  fix: %s:", fix.Title)
			for _, e := range fix.Edits {
				fmt.Fprintf(b, " %d:%d+%d %q", e.Pos.Line, e.Pos.Column, e.Width, e.Text)
			}
			b.WriteString("\n")
		}
	}
}

// briefly lists the code and line of each diagnostic.
func briefly(list dedalus.Diagnostics) (codes []string) {
	for _, d := range list {
		codes = append(codes, fmt.Sprintf("%s:%d", d.Code, d.Pos.Line))
	}
	return codes
}

func writeSetting(b *strings.Builder, p *dedalus.Program, args string) {
	var given dedalus.Settings
	for word := range strings.FieldsSeq(args) {
		key, value, _ := strings.Cut(word, "=")
		if err := given.Set(key, value); err != nil {
			fmt.Fprintf(b, "invalid: %v\n", err)
		}
	}
	s, err := p.Setting(given)
	merged := dedalus.SettingsOf(s.Spec, s.Nodes)
	fmt.Fprintf(b, "%v inferred=%v inputs=%d\n", merged.Words(), s.Inferred, len(s.Spec.Inputs.List()))
	if err != nil {
		fmt.Fprintf(b, "error: %v\n", err)
		if missing, ok := errors.AsType[*dedalus.MissingError](err); ok {
			fmt.Fprintf(b, "example: %v\n", missing.Example.Words())
		} else if conflict, ok := errors.AsType[*dedalus.SpecError](err); ok {
			fmt.Fprintf(b, "from the directive: %v\n", conflict.Directed)
		}
		return
	}
	writeDiagnostics(b, slices.Concat(p.Horizon(s.Spec.EOT), p.Inadmissible(s), forgottenUnder(p, s), misplaced(p, s.Nodes)))
	fmt.Fprintf(b, "forgotten at any node: %v\n", briefly(forgotten(p, s.Spec.Restarts)))
}

func writeLowered(b *strings.Builder, p *datalog.Program) {
	at := func(pos datalog.Position) string { return fmt.Sprintf("%d:%d", pos.Line, pos.Column) }
	for i, r := range p.Relations {
		id := datalog.RelID(i)
		fmt.Fprint(b, r.Name, r.Types)
		for _, property := range []struct {
			set  bool
			text string
		}{
			{r.Ghost, "ghost"}, {r.Claims, "claims"}, {p.BuiltIn(id), "built-in"},
			{slices.Contains(p.Stable, id), "stable"}, {slices.Contains(p.Persistent, id), "persistent"},
			{id == p.Pre || id == p.Post || id == p.Never, "invariant"},
			{r.Name == p.Paused || r.Name == p.LocalTime, "for faults"},
			{r.Key != nil, fmt.Sprint("key", r.Key)}, {r.SyncedBy != "", "synced by " + r.SyncedBy},
			{r.For != "", fmt.Sprintf("%s of %s", r.Purpose, r.For)},
			{r.Choice != nil, fmt.Sprint(r.Choice)},
		} {
			if property.set {
				b.WriteString(" " + property.text)
			}
		}
		b.WriteString("\n")
	}
	for _, f := range p.Facts {
		fmt.Fprintln(b, at(f.Pos), p.FormatFact(f))
	}
	for _, f := range p.Lasting {
		fmt.Fprintln(b, at(f.Pos), p.FormatLasting(f))
	}
	for _, in := range p.Inputs {
		fmt.Fprintln(b, at(in.Pos), p.FormatInput(in))
	}
	for i := range p.Rules {
		r := &p.Rules[i]
		fmt.Fprint(b, at(r.Pos), " ", p.FormatRule(r))
		if r.Location != nil {
			fmt.Fprint(b, " at ", r.Location.Format(r.Vars))
		}
		if r.Everywhere {
			b.WriteString(" everywhere")
		}
		if r.Source != "" && r.Source != p.FormatRule(r) {
			fmt.Fprintf(b, " from: %s", r.Source)
		}
		b.WriteString("\n")
	}
}
