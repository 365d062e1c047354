// Package viewer writes the file formats of external trace viewers, for runs of specs and for
// executions of asynchronous nodes.
package viewer

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
)

// ShiVizParser is the regular expression with which ShiViz (https://bestchai.bitbucket.io/shiviz/)
// reads a log. An event takes two lines. The node comes last because its name may contain spaces.
const ShiVizParser = `(?<event>.*)\n(?<clock>\{.*\}) (?<host>.+)`

// ShiVizLog collects the events of one execution.
type ShiVizLog struct {
	Nodes  []string
	events bytes.Buffer
}

// Event adds an event. Its vector clock is indexed like Nodes.
func (l *ShiVizLog) Event(node, text string, clock func(i int) int) {
	var entries []string
	for i, n := range l.Nodes {
		if count := clock(i); count > 0 {
			name, _ := json.Marshal(n) // strings always encode
			entries = append(entries, fmt.Sprintf("%s:%d", name, count))
		}
	}
	fmt.Fprintf(&l.events, "%s\n{%s} %s\n", text, strings.Join(entries, ","), node)
}

// Write writes the parser, an empty line instead of a delimiter of executions, and the events.
func (l *ShiVizLog) Write(w io.Writer) error {
	_, err := fmt.Fprintf(w, "%s\n\n%s", ShiVizParser, &l.events)
	return err
}
