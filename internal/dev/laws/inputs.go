package laws

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Inputs is the law that the analysis of whole tuples overlooks no option. A queue makes Molly use that
// analysis. The runs come from the coarse analysis, which has many more inputs.
func Inputs() Law { return inputs(func(failure.Fault) bool { return true }) }

// inputs takes the inputs that count as listed, so that a test can drop some.
func inputs(counts func(failure.Fault) bool) Law {
	check := func(t *trial) {
		s := t.load(t.program)
		if s == nil || !s.Datalog().RefinedChoices() {
			return
		}
		p, err := s.Datalog().WithCoarseChoices().WithChoices(context.Background(), s.Nodes, s.Spec)
		if tooLarge(err) {
			return
		}
		q := *s.Question
		q.Spec.Inputs = must(p, err).Choices()
		coarse := &subject{Question: &q, pooled: p.WithPool(q.Spec)}
		for range 4 {
			r := coarse.run(coarse.draw(t.Rand))
			for _, f := range r.offered(coarse.pooled) {
				t.checked(f.Kind.Flag())
				if _, missing := s.translate([]failure.Fault{f}); missing != nil || !counts(f) {
					t.fail("missing input", "the run of %v offers %v", r.scenario, f)
				}
			}
		}
	}
	return Law{
		check: check, required: []string{"queues"},
		share: 1, decides: 0.3, evidence: []string{"input", "lose", "arrive"},
	}
}

// offered lists the admissible inputs and faults that are options in a run, except the first of each
// group, which may be the default.
func (r *run) offered(p *datalog.Program) (list []failure.Fault) {
	for id, relation := range p.Relations {
		if relation.Choice == nil {
			continue
		}
		options, _ := p.Lookup(relation.Choice.Options)
		for time := 1; time <= r.EOT; time++ {
			groups := map[string]bool{}
			for _, args := range r.At(options, time) {
				group := slices.Clone(args)
				for _, column := range relation.Choice.Columns {
					group[column] = datalog.Value{}
				}
				first := !groups[datalog.FormatArgs(group)]
				groups[datalog.FormatArgs(group)] = true
				in := p.OptionInput(datalog.RelID(id), args)
				f := failure.Choice{Tuple: p.InputName(in), Fault: in.Fault}.At(0, time)
				_, missing := r.subject.translate([]failure.Fault{f})
				if missing == nil && (relation.Choice.Optional || relation.Envelope > 0 || !first) {
					list = append(list, f)
				}
			}
		}
	}
	return list
}
