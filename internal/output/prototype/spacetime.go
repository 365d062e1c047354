package prototype

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

// spaceTime writes a run in DOT with the prototype's node IDs: proc_NAME for a process, and
// node_NAME_TIME for that process at a time. The DOT library is not used because it numbers the
// nodes.
//
// Nemo takes the text after the last _ of an ID as a time, and its parser keeps quotes. IDs are
// therefore unquoted, and only those of a process at a time end in _ and a number.
func spaceTime(r Run) []byte {
	var b bytes.Buffer
	f := r.FailureSpec
	b.WriteString("digraph spacetime {\n  rankdir=TD;\n  splines=line;\n  outputorder=nodesfirst;\n  { rank=same;")
	for _, n := range f.Nodes {
		fmt.Fprintf(&b, " %s;", process(n))
	}
	b.WriteString(" }\n")
	for _, n := range f.Nodes {
		fmt.Fprintf(&b, "  %s [label=%s, group=%s, shape=box];\n", process(n), quoted(n), quoted(n))
		last := process(n)
		for t := 1; t <= f.EOT; t++ {
			at, label, style := node(n, t), fmt.Sprint(t), "solid"
			for _, c := range f.Crashes {
				if c.Node == n && c.Time <= t {
					style = "dashed"
					if c.Time == t {
						label = "CRASHED"
					}
				}
			}
			fmt.Fprintf(&b, "  %s [label=%s, group=%s, shape=ellipse];\n", at, quoted(label), quoted(n))
			fmt.Fprintf(&b, "  %s -> %s [weight=10, arrowhead=none, style=%s];\n", last, at, style)
			last = at
		}
	}
	lost := 0
	for _, m := range r.Messages {
		if !slices.Contains(f.Nodes, m.From) {
			continue // the sender has no lifeline
		}
		from, to := node(m.From, m.SendTime), node(m.To, m.ReceiveTime)
		style := "solid"
		if m.ReceiveTime == Never {
			lost++
			to, style = fmt.Sprintf("lost%d", lost), "dashed"
			fmt.Fprintf(&b, "  %s [label=%s, shape=plaintext];\n", to, quoted("LOST"))
		}
		fmt.Fprintf(&b, "  %s -> %s [label=%s, constraint=false, weight=0, style=%s];\n", from, to, quoted(m.Table), style)
	}
	b.WriteString("}\n")
	return b.Bytes()
}

func node(name string, time int) string { return fmt.Sprintf("node_%s_%d", identifier(name), time) }

func process(name string) string { return "proc_" + identifier(name) }

// identifier escapes all bytes except ASCII letters and digits as _xHH, so distinct names stay
// distinct. It also escapes a leading digit, which could look like a time.
func identifier(name string) string {
	var b strings.Builder
	for i, c := range []byte(name) {
		if ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || (i > 0 && '0' <= c && c <= '9') {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, "_x%02x", c)
		}
	}
	return b.String()
}

// quoted quotes a text for Graphviz.
func quoted(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(text) + `"`
}
