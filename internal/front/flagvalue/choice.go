package flagvalue

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// choice is a flag value that is one of a fixed set of words.
type choice[T any] struct {
	value *T
	words []string
	parse func(string) (T, error)
	word  string // as given, or the default
}

func (c *choice[T]) Set(text string) error {
	v, err := c.parse(text)
	if err == nil {
		*c.value, c.word = v, text
	}
	return err
}

func (c *choice[T]) String() string { return c.word }

func (c *choice[T]) Type() string { return strings.Join(c.words, "|") }

// Choose adds a flag that takes one of the words. The first is the default.
func Choose[T any](c *cobra.Command, value *T, name, usage string, parse func(string) (T, error), words ...string) {
	c.Flags().Var(&choice[T]{value: value, words: words, parse: parse, word: words[0]}, name, usage)
	Complete(c, name, words...)
}

// Among adds a flag that takes one of the words and stores the corresponding value. The first is
// the default.
func Among[T any](c *cobra.Command, value *T, name, usage string, words []string, values ...T) {
	*value = values[0]
	last := len(words) - 1
	Choose(c, value, name, usage, func(text string) (T, error) {
		if i := slices.Index(words, text); i >= 0 {
			return values[i], nil
		}
		return values[0], fmt.Errorf("choose %s or %s", strings.Join(words[:last], ", "), words[last])
	}, words...)
}

// Complete sets a flag's shell completions. Without words, it disables completion, even of files.
func Complete(c *cobra.Command, flag string, words ...string) {
	f := c.Flag(flag)
	if f.Annotations == nil {
		f.Annotations = map[string][]string{}
	}
	f.Annotations[completions] = words
}

// completions is the annotation that holds the words of Complete.
const completions = "molly_completions"

// RegisterCompletions activates the completions of a command and its subcommands. Call it only to
// answer a shell: cobra never releases a registered flag, or the command's state that it points to.
func RegisterCompletions(c *cobra.Command) {
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if words, ok := f.Annotations[completions]; ok {
			// The only possible error is that another command shares the flag and has registered it.
			_ = c.RegisterFlagCompletionFunc(f.Name, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
		}
	})
	for _, sub := range c.Commands() {
		RegisterCompletions(sub)
	}
}

// Alias is another name for a flag.
type Alias struct{ Flag *pflag.Flag }

// Set implements pflag.Value.
func (f Alias) Set(text string) error {
	f.Flag.Changed = true
	return f.Flag.Value.Set(text)
}

// String implements pflag.Value.
func (f Alias) String() string { return "" }

// Type implements pflag.Value.
func (f Alias) Type() string { return f.Flag.Value.Type() }
