package laws

import (
	"molly/internal/dev/causes"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
)

// Waits is the law that waits are tested. The unchanged run stays stuck. Each wait that is shown as
// confirmed, if lifted in any turn of the loop, lets it recover.
func Waits() Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil {
			return
		}
		scenarios := t.scenariosToExplain(s)
		t.checked("program") // even if it never gets stuck
		for _, sc := range scenarios {
			x := must(s.Run(t.ctx, sc))
			for _, v := range x.Violated {
				if v.Relation == x.Run.Program().Never {
					continue
				}
				told := must(story.Tell(t.ctx, x.Run, v.Goal().Fact, waits.DefaultWork))
				t.tallyWaits(told)
				for _, p := range causes.CheckWaits(t.ctx, told) {
					t.fail(p.Kind, "%s\nunder %v", p.Detail, sc)
				}
				break
			}
		}
	}
	return Law{
		check: check, violated: true, decides: 0.5, share: 1, sample: 30,
		evidence: []string{"stuck run"},
	}
}

func (t *trial) tallyWaits(told *story.Story) {
	if told.Stuck != nil {
		t.checked("stuck run")
	}
	for _, s := range told.Waits {
		t.checked(string(s.Refusal().Wait.Test))
	}
}
