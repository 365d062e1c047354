package verify

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// SharedParts warns of each part declaration with a queue for which a run gives one part to two headers. They
// were sent together, or the queue pairs messages on arrival; see [datalog.Program.PairsOnArrival].
func SharedParts(run *eval.Run) (list []Warning) {
	p := run.Program()
	if p.Parts == nil || p.Queues == nil {
		return nil
	}
	messages := run.Messages()
	for i := range p.Parts {
		d := &p.Parts[i]
		if p.QueueOf(d.Header) == nil {
			continue
		}
		if text := newParcels(p, d, messages).sharedPart(p.PairsOnArrival(d, run.Spec)); text != "" {
			list = append(list, Warning{Code: "two-headers", Pos: d.Pos, Text: text, Hint: datalog.ContestedFix})
		}
	}
	return list
}

// parcels has the messages of one part declaration.
type parcels struct {
	*datalog.Part
	headerName, partName string
	parts                []eval.Message
	headersSent          map[int][]eval.Message // by round
	headersArrived       map[int][]eval.Message
	partsSent            map[int][]eval.Message
}

func newParcels(p *datalog.Program, d *datalog.Part, messages []eval.Message) *parcels {
	c := &parcels{
		Part: d, headerName: p.SourceName(d.Header), partName: p.SourceName(d.Relation),
		headersSent: map[int][]eval.Message{}, headersArrived: map[int][]eval.Message{}, partsSent: map[int][]eval.Message{},
	}
	for _, m := range messages {
		switch p.SourceName(m.Relation) {
		case c.partName:
			c.parts, c.partsSent[m.Sent] = append(c.parts, m), append(c.partsSent[m.Sent], m)
		case c.headerName:
			c.headersSent[m.Sent] = append(c.headersSent[m.Sent], m)
			for _, time := range m.Arrivals {
				c.headersArrived[time] = append(c.headersArrived[time], m)
			}
		}
	}
	return c
}

// sharedPart describes the first part with two headers, or returns "".
func (c *parcels) sharedPart(pairsOnArrival bool) string {
	for _, part := range c.parts {
		tuple := datalog.FormatTuple(c.partName, part.Args)
		if own := c.matching(c.headersSent[part.Sent], part); len(own) > 1 {
			return fmt.Sprintf("%s has two headers: %s sends it at time %d with both %s and %s, and each gets it",
				tuple, part.From.Text(), part.Sent, c.format(own[0]), c.format(own[1]))
		}
		if !pairsOnArrival {
			continue
		}
		isPart := func(m eval.Message) bool { return m.From == part.From && slices.Equal(m.Args, part.Args) }
		for _, time := range part.Arrivals {
			for _, header := range c.matching(c.headersArrived[time], part) {
				if !slices.ContainsFunc(c.partsSent[header.Sent], isPart) {
					return fmt.Sprintf("%s has two headers: it arrives at time %d with %s, which %s sent without it at time %d",
						tuple, time, c.format(header), part.From.Text(), header.Sent)
				}
			}
		}
	}
	return ""
}

// matching returns the distinct headers that have the sender and the shared columns of a part.
func (c *parcels) matching(headers []eval.Message, part eval.Message) (list []eval.Message) {
	for _, header := range headers {
		isSame := func(m eval.Message) bool { return m.Sent == header.Sent && slices.Equal(m.Args, header.Args) }
		if header.From == part.From && c.Matches(header.Args, part.Args) && !slices.ContainsFunc(list, isSame) {
			list = append(list, header)
		}
	}
	return list
}

func (c *parcels) format(header eval.Message) string {
	return datalog.FormatTuple(c.headerName, header.Args)
}
