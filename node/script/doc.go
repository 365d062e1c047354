// Package script runs debugger scripts. Each line is one statement, and # starts a comment.
//
//	deliver FROM TO [TYPE]     the oldest such message
//	deliver all [to NODE]      all enabled messages that are pending now, oldest first
//	settle [NODE…]             deliver between these nodes, or all, until no message is left
//	fire NODE TYPE             a timer
//	drop FROM TO [TYPE]        the oldest such message
//	duplicate FROM TO [TYPE]
//	change FROM TO TYPE JSON   the body of the oldest such message
//	command NODE TYPE [JSON]
//	crash NODE, restart NODE [lost]
//	set NODE JSON              replace the node's state
//	cut FROM TO, heal FROM TO
//	partition NODE… / NODE…    cut all links between the two groups; heal, alone, heals all
//	stabilize                  heal all faults, run a fair schedule and check liveness
//	expect CONDITION           stop unless it holds; see package predicate
//	until CONDITION [within N] search for such a state, within N steps
//	mark NAME, goto NAME       name this state, return to one
//	back [N]                   undo steps
//	show [NODE…]               states, pending messages and timers
//	why TUPLE                  explain a tuple of a Dedalus program, or its absence
//	save FILE                  the path so far, as a trace
package script
