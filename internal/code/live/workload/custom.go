package workload

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"text/template"

	"molly/internal/code/live/check"
)

// Custom names the workload whose operations and checker come from a cluster file.
const Custom = "custom"

var custom = &Workload{
	Name: Custom, Unchecked: true,
	Check: func(History) (*check.Anomaly, error) { return nil, nil },
	generate: func(g *Generator) Op {
		text := g.Operations[g.IntN(len(g.Operations))]
		op, err := expandOperation(text, g.Rand, g.id)
		if err != nil { // only for random numbers that ParseOperation did not draw
			op, _ = ParseOperation(text)
		}
		return op
	},
}

// ParseOperation returns one instance of the template of a custom operation.
func ParseOperation(text string) (Op, error) {
	op, err := expandOperation(text, rand.New(rand.NewPCG(0, 0)), MaxID)
	if err != nil {
		return op, fmt.Errorf("invalid operation %.60q: %w", text, err)
	}
	return op, nil
}

// expandOperation expands a template to a type and an optional JSON value.
func expandOperation(text string, random *rand.Rand, id int) (op Op, err error) {
	var out strings.Builder
	t, err := template.New("operation").Funcs(template.FuncMap{"rand": random.IntN}).Parse(text)
	if err == nil {
		err = t.Execute(&out, struct{ Value int }{Value(id)})
	}
	name, value, hasValue := strings.Cut(strings.TrimSpace(out.String()), " ")
	op.F = name
	switch {
	case err != nil:
		problem, _ := TemplateProblem(err, []string{"Value"})
		err = errors.New(problem)
	case name == "" || name == "init" || strings.ContainsAny(name, `{["`) || (hasValue && !json.Valid([]byte(value))):
		err = fmt.Errorf(`expected a type other than init and an optional JSON value, such as put {"key": 1}`)
	case hasValue:
		op.Value = encode(json.RawMessage(value))
	}
	return op, err
}
