package offered

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
)

// maxForms limits the alternatives in an error message.
const maxForms = 12

// Find is [failure.Inputs.Find] for the inputs of a program. If those are unlisted, they lack the faults that
// the scenario does not name, so the error describes the rules instead.
func Find(p *datalog.Program, inputs *failure.Inputs, f failure.Fault) (failure.Fault, error) {
	found, err := inputs.Find(f)
	if err == nil || !p.Unlisted() {
		return found, err
	}
	var forms []string
	for _, possible := range templates(p) {
		bothOfMessages := possible.Kind.OfMessage() && f.Kind.OfMessage()
		if possible.Kind != f.Kind && !bothOfMessages {
			continue
		}
		if failure.SameName(possible.Node, f.Node) {
			return found, err // the tuple is listed, so the error names its times
		}
		if form := placeholders.Replace(possible.Label()); !slices.Contains(forms, form) {
			forms = append(forms, form)
		}
	}
	if forms == nil && f.Kind == failure.Declared {
		return found, fmt.Errorf("%s is not a declared fault: the program has no `fault` rule", f.Node)
	} else if forms == nil {
		return found, err
	}
	// The forms with the longest common prefix are the likely intent, and must survive the limit.
	slices.SortStableFunc(forms, func(a, b string) int {
		return cmp.Compare(commonPrefix(b, f.Node), commonPrefix(a, f.Node))
	})
	if len(forms) > maxForms {
		forms = append(forms[:maxForms], "…")
	}
	return found, fmt.Errorf("%s is not %s that this program can have at time %d (possible forms: %s)",
		f.Node, f.Kind.Description().Noun, f.Time, strings.Join(forms, ", "))
}

// The arguments of a template, and their text in a message.
var (
	anyText      = datalog.String("STRING")
	anyInteger   = datalog.Int(math.MaxInt64)
	placeholders = strings.NewReplacer(
		anyText.String(), "STRING", anyInteger.String(), "INT", "from STRING", "from NODE", "STRING ", "NODE ")
)

// templates returns a fault for each may fact, and one with placeholders for each rule that offers
// inputs and each kind of message.
func templates(p *datalog.Program) (list []failure.Fault) {
	for _, in := range p.WithoutFaults().Inputs {
		if p.Relations[in.Relation].Choice == nil && !in.Fault.Kind.IsDeclared() {
			list = append(list, failure.Choose(p.InputName(in), 0, 0))
		}
	}
	for i, r := range p.Relations {
		id := datalog.RelID(i)
		args := slices.Repeat([]datalog.Value{anyText}, r.Arity())
		for column, t := range r.Types {
			if t == datalog.Integer {
				args[column] = anyInteger
			}
		}
		if r.Choice != nil {
			list = append(list, p.OptionFault(id, args, 0))
		} else if r.Purpose == datalog.LoseHelper {
			list = append(list, failure.LoseMessage(p.MessageName(id, args[0], args[1:]), 0))
		}
	}
	return list
}

func commonPrefix(a, b string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
