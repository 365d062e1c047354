package workload

import (
	"strings"

	"molly/internal/code/live/check"
)

// OpenFlow is the workload of package openflow. At node i, "ping k" makes host i ping host k, and
// "migrate k" moves it to switch k. The plan chooses k, because it knows the number of switches.
const OpenFlow = "openflow"

var openFlow = &Workload{
	Name: OpenFlow, Final: Op{F: "check"}, Converges: true,
	generate: func(g *Generator) Op {
		if g.IntN(4) == 0 {
			return Op{F: "migrate"}
		}
		return Op{F: "ping", Value: encode(Value(g.id))}
	},
	Check: func(h History) (*check.Anomaly, error) {
		for _, op := range h.Final {
			if kind, text, found := strings.Cut(check.Decode[string](op.Output), ": "); found {
				return &check.Anomaly{Kind: kind, Text: text, Transient: true}, nil
			}
		}
		return nil, nil
	},
	calls: map[string]call{
		"ping": {argument: "tag", takes: integer}, "migrate": {}, "check": {result: "violation"},
	},
}
