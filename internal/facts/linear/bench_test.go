package linear_test

import (
	"testing"

	"molly"
	"molly/verify"
	"molly/verify/prove"
)

// BenchmarkQuorumRegister compares the declaration with a monitor that is written by hand.
func BenchmarkQuorumRegister(b *testing.B) {
	for _, monitor := range []string{"declared", "by_hand"} {
		load := func(b *testing.B, bug string) *molly.Program {
			p, err := molly.Sources{Define: []string{bug}}.Load(b.Context(), "testdata/abd.ded", "testdata/"+monitor+".ded")
			if err != nil {
				b.Fatal(err)
			}
			return p
		}
		for _, bug := range []string{"Bug=0", "Bug=1", "Bug=2"} {
			b.Run(monitor+"/verify/"+bug, func(b *testing.B) {
				for b.Loop() {
					q, err := load(b, bug).Question(molly.Options{})
					if err != nil {
						b.Fatal(err)
					}
					if v, err := q.Verify(b.Context(), molly.Search{}); err != nil || (v.Kind == verify.Certified) != (bug == "Bug=0") {
						b.Fatal(v, err)
					}
				}
			})
		}
		b.Run(monitor+"/prove", func(b *testing.B) {
			for b.Loop() {
				if r, err := load(b, "Bug=0").Prove(b.Context(), molly.Options{}, prove.Options{}); err != nil || r.Verdict != prove.Proved {
					b.Fatal(r, err)
				}
			}
		})
	}
}
