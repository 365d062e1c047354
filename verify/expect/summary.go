package expect

// Summary totals the results of several files.
type Summary struct {
	Files int
	Bad   int // files with errors; see Tested.Bad
	Done  int // files whose expectations were all run

	Expectations, Reached, Held, Undecided int
}

// Failed counts the expectations that were decided and do not hold.
func (s Summary) Failed() int { return s.Reached - s.Undecided - s.Held }

// Sum totals the results of the files.
func Sum(list []Tested) Summary {
	s := Summary{Files: len(list)}
	for _, f := range list {
		if f.Bad() {
			s.Bad++
		}
		if f.Reached() == len(f.Results) {
			s.Done++
		}
		s.Expectations += len(f.Results)
		s.Reached += f.Reached()
		s.Held += f.Held()
		s.Undecided += f.Undecided()
	}
	return s
}

// OK reports whether there are no errors and no decided expectation failed.
func (s Summary) OK() bool { return s.Bad == 0 && s.Failed() == 0 }
