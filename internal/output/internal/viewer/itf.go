package viewer

// ITF is a trace in the Informal Trace Format of Apalache and Quint
// (https://apalache-mc.org/docs/adr/015adr-trace.html), ready to be encoded as JSON.
type ITF[Meta any] struct {
	Meta   Meta             `json:"#meta"`
	Params []string         `json:"params"`
	Vars   []string         `json:"vars"`
	States []map[string]any `json:"states"`
}

// NewITF returns a trace without states.
func NewITF[Meta any](meta Meta, vars []string) *ITF[Meta] {
	return &ITF[Meta]{Meta: meta, Params: []string{}, Vars: vars, States: []map[string]any{}}
}

// AddState appends a state and returns it, for the caller to set its variables.
func (t *ITF[Meta]) AddState() map[string]any {
	state := map[string]any{"#meta": map[string]int{"index": len(t.States)}}
	t.States = append(t.States, state)
	return state
}

// Set returns an ITF set.
func Set(elements []any) any { return map[string]any{"#set": append([]any{}, elements...)} }

// Tuple returns an ITF tuple.
func Tuple(elements []any) any { return map[string]any{"#tup": append([]any{}, elements...)} }

// Integer returns an ITF integer of any size, given its decimal digits.
func Integer(digits string) any { return map[string]any{"#bigint": digits} }
