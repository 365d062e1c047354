package main

import (
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/front/usage"
)

type commandGroup struct{ title, commands string }

// commonCommands lists the commands that molly --help shows.
var commonCommands = []commandGroup{
	{"Specs", "new verify prove tolerance sweep test explain draw"},
	{"Code", "fuzz explore simulate live"},
	{"Saved failures", "replay minimize trace debug"},
}

// commandGroups lists all commands by task, for molly help commands.
var commandGroups = []commandGroup{
	{"Write a spec", "new protocols check lint fmt watch playground"},
	{"Verify a spec", "verify prove tolerance coverage repair sweep test count hazard check-certificate"},
	{"Inspect a run of a spec", "run explain draw report"},
	{"Test code and asynchronous nodes", "fuzz explore perf simulate live build maelstrom merge minimize replay trace debug step"},
	{"Integrate with other tools", "compile schema lsp mcp completion"},
	{"Other commands", "help repro version"},
}

const specCommands = "verify prove sweep test count hazard check-certificate run explain draw report " +
	"watch compile coverage repair tolerance"

// flagGroups lists the less common flags of the spec commands. A flag joins the first group that
// names it, because some names, such as --crash, mean different things in different commands.
var flagGroups = []struct{ title, commands, flags string }{
	{"Probabilities", "count", "loss crash late twice restart curve steps draw width"},
	{"Faults and inputs of the run", "run explain draw compile",
		"omit crash outage late twice input fault pause clock clock-offset lose arrive hold lost-write from-clingo"},
	{"Choice of the run", "draw", "failure-free difference proof nodes eot eff crashes accept-doubt"},
	{"Diagram content", "draw", "show only times rounds arguments fold full pair"},
	{"Editing a figure", "draw", "keep mark number order note line title"},
	{"Diagram style", "draw", "height size font mono neutral no-legend format"},
	{"AIGER", "compile", "recovery settle cap max-values"},
	{"Continuous integration", "test", "format junit werror save-baseline changed certificates"},
	{"Failure model", specCommands,
		"async delay twice fifo no-loss lossy restarts crashable crash-until pauses pausable skew faults"},
	{"Program", specCommands, "define role include outcomes without"},
	{"Search", "verify report", "strategy solver negation ldfi-width seed"},
	{"Output", "verify", "format certificate trace debug strict werror"},
	{"Resource limits", specCommands,
		"timeout timeout-each max-memory max-facts max-executions max-nodes max-values effort"},
}

// groupHelp arranges the commands and flags in the help of root.
func groupHelp(root *cobra.Command) {
	usage.Install(root)
	for _, g := range commonCommands {
		usage.Commands(root, g.title, strings.Fields(g.commands)...)
	}
	for _, g := range commandGroups {
		usage.Commands(root, "", strings.Fields(g.commands)...) // omit the rest
	}
	commands := map[string]*cobra.Command{}
	for _, c := range root.Commands() {
		commands[c.Name()] = c
	}
	for _, g := range flagGroups {
		for name := range strings.FieldsSeq(g.commands) {
			if c := commands[name]; c != nil {
				usage.Flags(c, g.title, strings.Fields(g.flags)...)
			}
		}
	}
}
