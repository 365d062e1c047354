package viz

// Window returns the part of a trace from time first to time last. Messages that cross its
// boundaries enter or leave the diagram. The outcomes are kept only if the window reaches the end
// of the trace.
func (t Trace) Window(first, last int) Trace {
	first, last = max(first, t.First), min(last, t.Last)
	if first == t.First && last == t.Last {
		return t
	}
	w := t
	w.First, w.Last = first, last
	w.Messages, w.Bands = nil, nil
	for _, m := range t.Messages {
		gone := m.Lost && m.Ending == OnItsWay
		switch {
		case m.Sent >= last, m.Sent < first && (gone || m.Arrives <= first):
			continue
		case m.Arrives > last && !gone:
			m.Ending = AfterEnd
		}
		w.Messages = append(w.Messages, m)
	}
	inside := func(time int) bool { return first <= time && time <= last }
	w.Crashes = filter(t.Crashes, func(c Crash) bool { return c.Time <= last })
	w.Outages = filter(t.Outages, func(o Outage) bool { return o.From <= last && o.Until >= first })
	w.Pauses = filter(t.Pauses, func(p Outage) bool { return p.From <= last && p.Until > first })
	w.Inputs = filter(t.Inputs, func(in Input) bool { return inside(in.Time) })
	w.Marks = filter(t.Marks, func(m Mark) bool { return inside(m.Time) })
	w.Changes = filter(t.Changes, func(c Change) bool { return inside(c.Time) })
	w.Folds = filter(t.Folds, func(f Fold) bool { return f.First <= last && f.Last >= first })
	for _, b := range t.Bands {
		if b.First < last && b.Last >= first {
			b.First, b.Last = max(b.First, first), min(b.Last, last-1)
			w.Bands = append(w.Bands, b)
		}
	}
	if last < t.Last {
		w.Outcomes = nil
	}
	return w
}

func filter[T any](list []T, keep func(T) bool) (kept []T) {
	for _, x := range list {
		if keep(x) {
			kept = append(kept, x)
		}
	}
	return kept
}
