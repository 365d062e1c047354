package livecmd

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"molly/internal/base/nearest"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/option"
)

// cumulativeOptions add checks, so their values from all sources apply.
var cumulativeOptions = []string{"never", "log-event"}

// applyOptions sets the flags that no earlier source has set.
func (f *flags) applyOptions(set *pflag.FlagSet, options map[string]cluster.Option) error {
	for _, name := range slices.Sorted(maps.Keys(options)) {
		if err := f.applyOption(set, name, options[name]); err != nil {
			return fmt.Errorf("%s:%d: %w", f.config.Cluster, options[name].Line, err)
		}
	}
	return nil
}

func (f *flags) applyOption(set *pflag.FlagSet, name string, given cluster.Option) error {
	if !slices.Contains(cluster.OptionNames, name) {
		return unknownOption(set, name)
	}
	values := []string{strings.Join(given.Values, ",")}
	if slices.Contains(cumulativeOptions, name) {
		values = given.Values
	} else if set.Changed(name) || (name == "runs" && set.Changed("test-count")) {
		return nil
	}
	if !set.Changed(name) && given.Line > 0 {
		f.optionLines[name] = given.Line
	}
	flag := set.Lookup(name)
	for _, value := range values {
		if list, ok := flag.Value.(pflag.SliceValue); ok && flag.Changed && slices.Contains(list.GetSlice(), value) {
			continue
		}
		if truth, ok := cluster.ParseBool(value); ok && flag.Value.Type() == "bool" {
			value = strconv.FormatBool(truth)
		}
		if set.Set(name, value) != nil {
			return fmt.Errorf("%s %q: expected %s", name, value, expectedValue(flag))
		}
	}
	return nil
}

func unknownOption(set *pflag.FlagSet, name string) error {
	if set.Lookup(name) != nil {
		return fmt.Errorf("%s is not an option of cluster files: pass --%[1]s on the command line", name)
	}
	if near := nearest.Similar(strings.TrimLeft(name, "-"), cluster.OptionNames); near != "" {
		return fmt.Errorf("unknown option %q; did you mean %q?", name, near)
	}
	return fmt.Errorf("unknown option %q; expected one of %s", name, strings.Join(cluster.OptionNames, ", "))
}

func expectedValue(flag *pflag.Flag) string {
	switch flag.Value.Type() {
	case "bool":
		return "yes, no, true or false"
	case "int", "uint64":
		return "a whole number"
	case "float64":
		return "a number"
	case "time":
		return "a number or a duration, such as 500ms"
	}
	return "a list of names"
}

// locate rewrites an error about a flag if the value came from the cluster file.
func (f *flags) locate(err error) error {
	if invalid, ok := errors.AsType[*option.Error](err); ok && f.optionLines[invalid.Name] > 0 {
		return invalid.At(f.config.Cluster, f.optionLines[invalid.Name])
	}
	return err
}
