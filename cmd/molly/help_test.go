package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

// Every command has examples and help that fits in 120 columns, and no help file is unused.
func TestHelpTexts(t *testing.T) {
	root := (&tool{}).rootCommand()
	root.InitDefaultHelpCmd()
	var names []string
	var walk func(*cobra.Command)
	walk = func(c *cobra.Command) {
		name := strings.ReplaceAll(strings.TrimPrefix(c.CommandPath(), "molly "), " ", "-")
		names = append(names, name+".txt")
		if !strings.HasPrefix(c.Example, "  ") {
			t.Errorf("%s has no examples", name)
		}
		for line := range strings.SplitSeq(c.Long+"\n"+c.UsageString(), "\n") {
			if n := len([]rune(line)); n > 120 {
				t.Errorf("the help of %s has a line of %d characters: %s", name, n, line)
			}
		}
		for _, sub := range c.Commands() {
			walk(sub)
		}
	}
	walk(root)
	files, err := helpTexts.ReadDir("help")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if !slices.Contains(names, f.Name()) {
			t.Errorf("help/%s belongs to no command", f.Name())
		}
	}
}

// Package usage skips unknown names, so a misspelling in the groups would go unnoticed.
func TestHelpGroups(t *testing.T) {
	root := (&tool{}).rootCommand()
	root.InitDefaultHelpCmd()
	listed := map[string]bool{}
	for _, g := range commandGroups {
		for name := range strings.FieldsSeq(g.commands) {
			listed[name] = true
			if findCommand(root, name) == nil {
				t.Errorf("group %q: unknown command %s", g.title, name)
			}
		}
	}
	for _, c := range root.Commands() {
		if !c.Hidden && !listed[c.Name()] {
			t.Errorf("the command %s is in no group", c.Name())
		}
	}
	for _, g := range flagGroups {
		for flag := range strings.FieldsSeq(g.flags) {
			has := func(name string) bool { return findCommand(root, name).Flag(flag) != nil }
			if !slices.ContainsFunc(strings.Fields(g.commands), has) {
				t.Errorf("group %q: unknown flag --%s", g.title, flag)
			}
		}
	}
}
