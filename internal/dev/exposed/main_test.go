package main

import (
	"os"
	"testing"
	"testing/fstest"

	"molly/internal/dev/tier"
)

func TestAffectedBy(t *testing.T) {
	tier.Second(t, "builds a module")
	t.Chdir(t.TempDir())
	err := os.CopyFS(".", fstest.MapFS{
		"go.mod": {Data: []byte("module m\ngo 1.26\n")},
		"m.go":   {Data: []byte(`package m; import "m/internal/p"; type Choice = p.Aliased`)},
		"internal/p/p.go": {Data: []byte(`package p
			type Aliased struct { F map[Key][]*Field; hidden Hidden }
			func (*Aliased) M(Param) (r interface{ Get() Result }) { return }
			type (Key int; Field int; Hidden int; Param int; Result int)`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	api, err := load("m")
	if err != nil {
		t.Fatal(err)
	}
	for subject, want := range map[string]bool{
		"Choice":                    true,
		"./public.F":                true,
		"./internal/p.Aliased.F":    true,
		"./internal/p.(*Aliased).M": true,
		"./internal/p.Key":          true,
		"./internal/p.Field":        true,
		"./internal/p.Param":        true,
		"./internal/p.Result":       true,
		"./internal/p.Hidden":       false,
		"./internal/q.Aliased":      false,
		"package m/public":          true,
		"package m/internal/p":      true,
		"package m/internal/q":      false,

		"./public.T.M, method set of *Aliased": true,
		"./public.T.M, method set of *Hidden":  false,
	} {
		if got := api.affectedBy("- " + subject + ": removed\n"); got != want {
			t.Errorf("%s: got %v, want %v", subject, got, want)
		}
	}
}
