package target

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"molly/failure"
	"molly/internal/base/shell"
	"molly/internal/front/command"
	"molly/internal/front/flagvalue"
)

// editionFlag records in a trace header which edition of a bundled spec it names, unless it is the first.
const editionFlag = "edition"

// flags are the flags of molly that select a target.
type flags struct {
	options Options
	eot     flagvalue.Number
	nodes   flagvalue.Nodes
	roles   flagvalue.RoleList
}

func (f *flags) register(set *pflag.FlagSet) {
	o := &f.options
	set.StringArrayVarP(&o.Include, "include", "I", nil,
		"Dedalus: search `dir` for included files (repeatable)")
	set.StringArrayVarP(&o.Define, "define", "D", nil,
		"Dedalus: override a constant, as `NAME=VALUE` (repeatable)")
	set.Var(&f.roles, "role", "Dedalus: replace the nodes of a role (repeatable)")
	set.VarP(&f.eot, "eot", "t", "Dedalus: local time of each node's last step (0: unlimited)")
	set.VarP(&f.nodes, "nodes", "N", "node names; for raft and the overlay samples, the number of nodes")
	set.IntVar(&o.Members, "members", 0, "raft: start with only `N` nodes as members")
	set.StringArrayVar(&o.Bugs, "bug", nil,
		"enable a sample's `bug`; an unknown name lists them (repeatable)")
	set.StringArrayVar(&o.Processes, "process", nil,
		"run a node as a process: `NAME=COMMAND` (repeatable; docs/nodes.md)")
	set.StringVar(&o.Listen, "listen", "", "wait on `address` (a port alone: loopback) for --nodes to register")
	set.BoolVar(&o.AllowExit, "allow-exit", false,
		"treat a process that exits or breaks the protocol as crashed, not as a violation")
	set.IntVar(&o.edition, editionFlag, 0, "the edition of a bundled spec, in trace headers")
	set.Lookup(editionFlag).Hidden = true
	command.Executes(set, "process", "listen")
}

// Words returns the arguments and flags to record in a trace header.
func (o Options) Words(args []string) []string {
	list := command.Settings{}.Add("", args...).Add("include", o.Include...).Add("define", o.Define...)
	if o.EOT != nil {
		list = list.Add("eot", strconv.Itoa(*o.EOT))
	}
	if len(o.Nodes) > 0 {
		list = list.Add("nodes", failure.QuoteNodes(o.Nodes))
	}
	if o.edition > 1 {
		list = list.Add(editionFlag, strconv.Itoa(o.edition))
	}
	if o.Members > 0 {
		list = list.Add("members", strconv.Itoa(o.Members))
	}
	list = append(list.Add("bug", o.Bugs...), o.Settings()...).Add("process", o.Processes...)
	if o.Listen != "" {
		list = list.Add("listen", o.Listen)
	}
	if o.AllowExit {
		list = append(list, command.Setting{Flag: "allow-exit", Value: "true", Switch: true})
	}
	return list.Words()
}

// source returns the file that best represents a target, or "".
func (o Options) source(args []string) string {
	isFile := func(name string) bool {
		info, err := os.Stat(name)
		return err == nil && info.Mode().IsRegular()
	}
	if len(args) > 0 {
		if _, ok := sample(args[0]); ok {
			return "node/sample/" + args[0]
		}
		if isFile(args[0]) {
			return args[0]
		}
		return strings.TrimSuffix(args[0], ".ded") + ".ded" // a built-in protocol
	}
	for _, p := range o.Processes {
		_, line, _ := strings.Cut(p, "=")
		words, _ := shell.Split(line)                 // the target is open, so it is valid
		for _, word := range slices.Backward(words) { // a script follows its interpreter
			if isFile(word) {
				return filepath.Clean(word)
			}
		}
	}
	return ""
}
