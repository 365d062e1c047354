package history

import (
	"encoding/json"
	"fmt"
	"slices"
)

// The functions of Register.
const (
	Read  = "read"  // returns the value
	Write = "write" // takes the new value
	CAS   = "cas"   // takes [expected, new]; a mismatch completes with Fail
)

// Register returns the model of a key-value store: each key is a register, initially null.
func Register() *Model {
	return &Model{Initial: Null, Step: stepRegister, Validate: validateRegister, prune: observable, requires: requiredValue}
}

func stepRegister(state Value, op Operation) (Value, bool) {
	switch op.F {
	case Write:
		return op.Input, true
	case CAS:
		expected, next, _ := casArguments(op)
		return next, state == expected
	}
	return state, op.Outcome != OK || op.Output == state
}

func requiredValue(op Operation) Value {
	if op.F == CAS {
		expected, _, _ := casArguments(op)
		return expected
	}
	return op.Output
}

// RegisterValues returns the values that a key may hold: Null, and those that the operations write.
func RegisterValues(ops []Operation, key string) []Value {
	values := []Value{Null}
	for _, op := range ops {
		if op.Key == key && op.F != Read {
			written, _ := stepRegister(Null, op)
			values = append(values, written)
		}
	}
	return values
}

func validateRegister(op Operation) error {
	switch op.F {
	case Read, Write:
		return nil
	case CAS:
		if _, _, ok := casArguments(op); !ok {
			return fmt.Errorf("cas has the value %s: expected [old, new]", op.Input)
		}
		return nil
	}
	return fmt.Errorf("unknown function %q: expected read, write or cas", op.F)
}

func casArguments(op Operation) (expected, next Value, ok bool) {
	var pair []json.RawMessage
	if json.Unmarshal([]byte(op.Input), &pair) != nil || len(pair) != 2 {
		return "", "", false
	}
	return Value(pair[0]), Value(pair[1]), true
}

// observable removes the unknown operations whose effect no other operation depends on. Each
// would double the search, and faults leave many of them.
func observable(ops []Operation) []Operation {
	needed := map[Value]bool{}
	for _, op := range ops {
		if op.F == CAS {
			expected, _, _ := casArguments(op)
			needed[expected] = true
		} else if op.F == Read && op.Outcome == OK {
			needed[op.Output] = true
		}
	}
	return slices.DeleteFunc(ops, func(op Operation) bool {
		if op.Outcome == OK {
			return false
		}
		written, _ := stepRegister(Null, op)
		return op.F == Read || !needed[written]
	})
}
