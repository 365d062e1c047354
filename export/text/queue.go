package text

import "molly/datalog"

// queueAssumptions states what a pass assumes about queues.
func (p *printer) queueAssumptions(program *datalog.Program) {
	if program.Queues == nil {
		return
	}
	p.printf("  Assumed: a retransmission merges with a copy that still waits in a queue.\n")
	switch {
	case program.Starving() == datalog.NoRelation:
	case program.Transients != nil:
		p.printf("  Assumed for progress: from EFF on, no queue starves a message.\n")
	case program.HasInvariant():
		p.printf("  Assumed for pre and post: from EFF on, no queue starves a message.\n")
	case program.JudgesPersistence():
		p.printf("  Assumed: from EFF on, no queue starves a message.\n")
	}
}
