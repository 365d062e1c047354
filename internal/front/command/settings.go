package command

import (
	"io"
	"slices"

	"github.com/spf13/pflag"
)

// Setting is one target argument, or one value of a target flag.
type Setting struct {
	Flag     string // empty for a positional argument
	Value    string
	Switch   bool // the flag is written without its value
	Recorded bool // from a trace header rather than the command line
}

// Settings describe a target.
type Settings []Setting

// Add appends a setting for each value of a flag.
func (s Settings) Add(name string, values ...string) Settings {
	for _, v := range values {
		s = append(s, Setting{Flag: name, Value: v})
	}
	return s
}

// Has reports whether any of the named flags is set.
func (s Settings) Has(names ...string) bool {
	return slices.ContainsFunc(s, func(x Setting) bool { return slices.Contains(names, x.Flag) })
}

// Filter returns the settings for which keep is true.
func (s Settings) Filter(keep func(Setting) bool) Settings {
	return slices.DeleteFunc(slices.Clone(s), func(x Setting) bool { return !keep(x) })
}

// Override replaces all values of each flag that given sets.
func (s Settings) Override(given Settings) Settings {
	return append(s.Filter(func(x Setting) bool { return !given.Has(x.Flag) }), given...)
}

// Words formats the settings as command-line arguments.
func (s Settings) Words() (words []string) {
	for _, x := range s {
		if x.Flag != "" {
			words = append(words, "--"+x.Flag)
		}
		if !x.Switch {
			words = append(words, x.Value)
		}
	}
	return words
}

// Assign sets the flags and returns the positional arguments.
func (s Settings) Assign(flags *pflag.FlagSet) (args []string, err error) {
	for _, x := range s {
		if x.Flag == "" {
			args = append(args, x.Value)
		} else if err := flags.Set(x.Flag, x.Value); err != nil {
			return nil, err
		}
	}
	return args, nil
}

// Changed returns the values of the flags that have been set.
func Changed(flags *pflag.FlagSet) (s Settings) {
	flags.VisitAll(func(f *pflag.Flag) {
		if !f.Changed {
			return
		}
		if list, ok := f.Value.(interface{ GetSlice() []string }); ok {
			s = s.Add(f.Name, list.GetSlice()...)
		} else {
			s = s.Add(f.Name, f.Value.String())
		}
	})
	return s
}

// parseHeader parses the options of a trace header without setting any flag.
func parseHeader(flags *pflag.FlagSet, words []string, skipUnknown bool) (s Settings, err error) {
	var parser pflag.FlagSet
	parser.SetOutput(io.Discard)
	parser.AddFlagSet(flags)
	parser.SetInterspersed(true)
	parser.ParseErrorsAllowlist.UnknownFlags = skipUnknown
	err = parser.ParseAll(words, func(f *pflag.Flag, value string) error {
		s = s.Add(f.Name, value)
		return nil
	})
	s = s.Add("", parser.Args()...)
	for i := range s {
		s[i].Recorded = true
	}
	return s, err
}
