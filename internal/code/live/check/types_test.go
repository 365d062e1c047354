package check

import (
	"strings"
	"testing"

	"molly/history"
)

func TestAnomaliesNameWrongTypes(t *testing.T) {
	ops := []history.Operation{
		{F: history.Write, Input: `7`, Output: `"7"`, Call: 1, Return: 2, Outcome: history.OK},
		{F: history.Read, Output: `"7"`, Call: 3, Return: 4, Outcome: history.OK},
	}
	register, _ := Registers(ops)
	echo := Echo(ops[:1])
	ops[1].Output = `["7"]`
	for _, a := range []*Anomaly{register, echo, Set(ops, nil, nil)} {
		if a == nil || !strings.HasSuffix(a.Text, "\n"+`the types differ: "7" is a string, but 7 is a number`) {
			t.Errorf("got %+v", a)
		}
	}
}
