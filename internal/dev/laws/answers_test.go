package laws

import (
	"testing"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

func TestLawOneAnswer(t *testing.T) {
	tier.Slow(t, "many searches per program")
	OneAnswer().Test(t, *firstSeed, *programs)
}

func TestOneAnswerForRequests(t *testing.T) {
	law := OneAnswer()
	testOnRequests(t, law, volume.Tiered(6, 40, 1000), law.evidence...)
}

func TestToleranceForRequests(t *testing.T) {
	tier.Slow(t, "proves a table for each program")
	testOnRequests(t, Tolerance(), volume.Of(8, 1000), "proved", "breaks")
}

func TestOneAnswerCanFail(t *testing.T) {
	tier.Slow(t, "its law is slow too")
	law := oneAnswer(func(v *verify.Verdict) { v.Kind = verify.Certified })
	rejectsOnRequests(t, law, "wrong entry in the list", "wrong certificate", "wrong cell", "--async removes a counterexample")
}
