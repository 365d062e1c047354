package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// No flag reports an invalid value with a raw error from Go's parsers.
func TestFlagErrors(t *testing.T) {
	goText := regexp.MustCompile(`strconv|invalid syntax|value out of range|: time: |parse error|EOF|regexp:|json:`)
	rejected := 0
	var walk func(*cobra.Command)
	walk = func(c *cobra.Command) {
		c.Flags().VisitAll(func(f *pflag.Flag) {
			for _, value := range []string{"x", "5", "-1", "1.5", "", `a"b`, "a=x", "1..x", "5x", strings.Repeat("9", 400)} {
				err := c.Flags().Set(f.Name, value)
				if err == nil {
					continue
				}
				rejected++
				message := c.FlagErrorFunc()(c, err).Error()
				if goText.MatchString(message) {
					t.Errorf("%s: %.200s", c.CommandPath(), message)
				}
			}
		})
		for _, sub := range c.Commands() {
			walk(sub)
		}
	}
	walk((&tool{}).rootCommand())
	if rejected < 1000 {
		t.Errorf("only %d values were rejected", rejected)
	}
}
