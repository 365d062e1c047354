// Package flagvalue implements pflag.Value for optional numbers, node lists, choices, ranges,
// probabilities and lengths, and provides shell completion for them and for protocol names. It is
// independent of any command.
package flagvalue
