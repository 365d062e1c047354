package engine

import (
	"context"
	"strings"

	"molly/internal/output/text"
	"molly/provenance"
	"molly/viz/svg"
)

// Why holds the parameters of the why method.
type Why struct {
	Execution
	Goal string `json:"goal"` // such as log("b", _)@2; the time defaults to EOT
	Full bool   `json:"full"` // show all derivations instead of one
}

// Because is the result of the why method.
type Because struct {
	Goal    string `json:"goal"`    // the goal, including its time
	Holds   bool   `json:"holds"`   // some tuple matches the goal
	Text    string `json:"text"`    // what molly explain prints
	Lineage string `json:"lineage"` // the same explanation as SVG
	Command string `json:"command"`
}

// maxDepth limits the depth of an explanation.
const maxDepth = 100

// why explains a tuple.
func (e *Engine) why(ctx context.Context, w Why, _ Tell) (*Because, error) {
	s, sc, err := e.stageOf(ctx, w.Execution)
	if err != nil {
		return nil, err
	}
	q := s.Question
	goal, err := q.Goal(w.Goal)
	if err != nil {
		return nil, err
	}
	graph, err := q.Explain(ctx, sc, goal)
	if err != nil {
		return nil, w.inProgram(q, err)
	}
	out := &Because{Goal: q.Datalog().FormatFact(goal.Fact), Command: q.Subject().Command("explain", sc)}
	for _, root := range graph.Roots {
		out.Holds = out.Holds || graph.Node(root).Kind == provenance.Holds
	}
	var b strings.Builder
	if err := text.Explanation(&b, q.Subject(), graph, nil, w.Full, provenance.TextOptions{Depth: maxDepth}); err != nil {
		return nil, err
	}
	out.Text = b.String()
	picture, err := q.DrawLineage(ctx, sc, folded(), goal)
	if err != nil {
		return nil, err
	}
	out.Lineage = string(svg.Write(picture))
	return out, nil
}
