package verify

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
)

// SharedParts warns of each part declaration with a queue for which a run sends one part with two headers. An
// asynchronous network reports that as an error. In runs with rounds, both headers get the part.
func SharedParts(run *eval.Run) (list []Warning) {
	p := run.Program()
	if p.Parts == nil || p.Queues == nil || run.Spec.Async {
		return nil
	}
	messages := run.Messages()
	for i := range p.Parts {
		if d := &p.Parts[i]; p.QueueOf(d.Header) != nil {
			if w, found := sharedPart(p, d, messages); found {
				list = append(list, w)
			}
		}
	}
	return list
}

// sharedPart returns the warning for the first part with two headers, given the messages in the order of their rounds.
func sharedPart(p *datalog.Program, d *datalog.Part, messages []eval.Message) (_ Warning, found bool) {
	headerName, partName := p.SourceName(d.Header), p.SourceName(d.Relation)
	headers := map[int][]eval.Message{} // by round
	for _, m := range messages {
		if p.SourceName(m.Relation) == headerName {
			headers[m.Sent] = append(headers[m.Sent], m)
		}
	}
	for _, part := range messages {
		if p.SourceName(part.Relation) != partName {
			continue
		}
		var matching []string
		for _, header := range headers[part.Sent] {
			tuple := datalog.FormatTuple(headerName, header.Args)
			if header.From == part.From && d.Matches(header.Args, part.Args) && !slices.Contains(matching, tuple) {
				matching = append(matching, tuple)
			}
		}
		if len(matching) > 1 {
			text := fmt.Sprintf("%s has two headers: %s sends it at time %d with both %s and %s, and each gets it",
				datalog.FormatTuple(partName, part.Args), part.From.Text(), part.Sent, matching[0], matching[1])
			return Warning{Code: "two-headers", Pos: d.Pos, Text: text, Hint: datalog.ContestedFix}, true
		}
	}
	return Warning{}, false
}
