package wire

// SearchWork is the work of one search. The names and the set of searches can change between releases.
type SearchWork struct {
	Name  string  `json:"name"`  // such as "guided runs"
	Work  float64 `json:"work"`  // in units of --effort, including that of the nested searches
	Share float64 `json:"share"` // the fraction of the work of all searches
	// how it ended: counterexample, proved, proved safety, finished, gave up, too small, work limit, not needed or
	// interrupted
	Outcome  string       `json:"outcome"`
	Searches []SearchWork `json:"searches,omitempty"` // those that it has started
}
