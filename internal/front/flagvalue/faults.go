package flagvalue

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/failure"
)

// Faults holds the flags that list the faults and inputs of a run.
type Faults struct {
	texts map[failure.Kind]*[]string
	wider *Wider
}

// Register adds a flag for each kind. --twice also accepts yes or no, which is passed on to wider.
func (f *Faults) Register(c *cobra.Command, wider *Wider) {
	f.wider, f.texts = wider, make(map[failure.Kind]*[]string)
	for k := range failure.AllKinds() {
		d := k.Description()
		usage := fmt.Sprintf("%s: `%s`, such as %s (repeatable)", d.Usage, d.Syntax, d.Example)
		f.texts[k] = c.Flags().StringArray(d.Flag, nil, usage)
		Complete(c, d.Flag)
	}
}

// Prepare passes on --twice=yes and --twice=no. Call it before reading the failure model.
func (f *Faults) Prepare() {
	*f.texts[failure.Twice] = slices.DeleteFunc(*f.texts[failure.Twice], func(text string) bool {
		var choice YesNo
		if choice.Set(text) != nil {
			return false
		}
		f.wider.Twice(choice.Value)
		return true
	})
}

// Given reports whether any fault or input is listed.
func (f *Faults) Given() bool {
	f.Prepare()
	for _, list := range f.texts {
		if len(*list) > 0 {
			return true
		}
	}
	return false
}

// Parse reads the faults. Their tuples are not yet resolved; see [failure.Inputs.Find].
func (f *Faults) Parse(nodes []string) ([]failure.Fault, error) {
	var faults []failure.Fault
	for k := range failure.AllKinds() {
		for _, text := range *f.texts[k] {
			if !k.OfTuple() && several(text, nodes) {
				repeated := strings.ReplaceAll(text, ",", " --"+k.Flag()+" ")
				return nil, fmt.Errorf("--%s: %q names several faults: repeat the flag, as in --%[1]s %[3]s", k.Flag(), text, repeated)
			}
			fault, err := k.Parse(text, nodes)
			if err != nil {
				return nil, fmt.Errorf("--%s: %w", k.Flag(), err)
			}
			faults = append(faults, fault)
		}
	}
	return faults, nil
}

// several reports whether a flag's value looks like a comma-separated list.
func several(text string, nodes []string) bool {
	inName := func(n string) bool { return strings.Contains(n, ",") }
	return strings.Contains(text, ",") && !slices.ContainsFunc(nodes, inName)
}
