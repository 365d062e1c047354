package datalog

// WithEndedWaits returns the program with an observer of a relation p, which has the tuples that held in
// the previous round and no longer do. A figure explains the end of a wait as a tuple of that observer.
//
//	p.waited(X)@next :- p(X);
//	p.ended(X) :- p.waited(X), notin p(X);
func (p *Program) WithEndedWaits(wait RelID) (_ *Program, ended RelID) {
	w := newRewriter(p)
	x := w.tuple(wait)
	waited, ended := holds(w.observer(wait, WaitedHelper), x...), w.observer(wait, EndedHelper)
	w.add(Inductive, waited, holds(wait, x...))
	w.add(Deductive, holds(ended, x...), waited, not(holds(wait, x...)))
	return w.finish(), ended
}
