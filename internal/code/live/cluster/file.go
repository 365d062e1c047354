// Package cluster reads cluster files, which describe servers for real and for simulated runs.
package cluster

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"molly/internal/base/numeral"
	"molly/internal/base/textfile"
)

// File is a cluster file. Commands, variables and file contents are templates over a Member.
type File struct {
	Version int // 1 if absent
	// Options are defaults for the flags of molly live.
	Options map[string]Option
	// Simulation has options that take precedence in the simulator.
	Simulation map[string]Option
	Build      Build
	Ports      []string
	// FixedPorts has the number of a port on each member, by its name. Load adds the names to Ports.
	FixedPorts map[string][]Port `yaml:"fixed-ports"`
	// Env applies to every command except the checker.
	Env Env `template:"member"`
	// Servers run on every node. Each starts when the previous one is ready everywhere.
	Servers []Server
	// Setup runs once on the first member, when all servers of a new cluster are ready. It is optional.
	Setup string `template:"member"`
	// Leader succeeds on the member that is to be called n0. It is optional.
	Leader string `template:"member"`
	// Client translates Maelstrom requests for one node.
	Client string `template:"member"`

	// Operations are the templates of a custom workload, and Final is its final read.
	Operations []string `template:"operation"`
	Final      string   `template:"operation"`
	// Checker is a command that checks a history. With Converges, it gets time to pass.
	Checker   string `template:"member"`
	Converges bool

	// Dir is the directory of the file, in which its commands run.
	Dir string `yaml:"-"`
}

// Port is the number of a port. Each occurs once in a file.
type Port int

// FixedPort returns the number that the file gives to a port of a member, or 0.
func (f *File) FixedPort(name string, member int) int {
	if list := f.FixedPorts[name]; member < len(list) {
		return int(list[member])
	}
	return 0
}

// CheckNodes returns an error unless the fixed ports suffice for a number of members.
func (f *File) CheckNodes(nodes int) error {
	for _, name := range slices.Sorted(maps.Keys(f.FixedPorts)) {
		if count := len(f.FixedPorts[name]); count < nodes {
			return fmt.Errorf("fixed-ports: %s has %s for %s: list one for each, or lower --nodes",
				name, numeral.Count(count, "port"), numeral.Count(nodes, "member"))
		}
	}
	return nil
}

// version is the latest version of the file format.
const version = 1

// OptionNames lists the flags that a cluster file may set.
var OptionNames = strings.Fields("workload nodes time-limit rate concurrency consistency-models " +
	"availability key-count max-writes-per-key max-txn-length no-cas topology nemesis nemesis-interval " +
	"runs seed replays epsilon log-event init-timeout request-timeout settle max-messages latency " +
	"latency-dist never strict-disk accept-finding")

// Option is a value or a list of values.
type Option struct {
	Values []string
	Line   int
}

// UnmarshalYAML implements yaml.Unmarshaler.
func (o *Option) UnmarshalYAML(n *yaml.Node) error {
	o.Line, o.Values = n.Line, []string{n.Value}
	if n.Kind == yaml.ScalarNode {
		return nil
	}
	return n.Decode(&o.Values)
}

// Build describes how the programs are compiled for the simulator.
type Build struct {
	Dir      string   // of the Go module, relative to the file
	Packages []string // patterns; by default the module's packages and tools
	Tags     []string
	Flags    []string // of go build
}

// Env maps the names of environment variables to templates.
type Env map[string]string

// Server is a process of a node.
type Server struct {
	Command string `template:"member"`
	// Ready is repeated until it succeeds. By default, a port must be open.
	Ready string `template:"member"`
	// Files are written to the member's directory before the first start.
	Files map[string]string `template:"member"`
	// Env applies to Command and Ready, in preference to that of the file.
	Env     Env     `template:"member"`
	Start   string  `oneof:"together in-order"`
	Restart Restart `oneof:"never on-disk-full on-failure always"`
}

// Batches divides hosts into the groups whose servers start together, in order.
func Batches[Host any](s Server, hosts []Host) [][]Host {
	if s.Start == "in-order" {
		return slices.Collect(slices.Chunk(hosts, 1))
	}
	return [][]Host{hosts}
}

// StartHint returns the end of the message for a server that exits while several members start.
func (s Server) StartHint() string {
	if s.Start != "" || s.Restart != "" {
		return ""
	}
	return "\nhint: if the server needs an earlier member, give it \"start: in-order\" or \"restart: on-failure\""
}

// Load reads and validates a cluster file.
func Load(file string) (*File, error) {
	text, err := textfile.ReadFile(file, textfile.MaxSize)
	if err != nil {
		return nil, err
	}
	f := &File{Dir: filepath.Dir(file)}
	err = f.decode(text)
	if err != nil {
		err = withSpaceHint(err, text)
	}
	if at, ok := errors.AsType[*lineError](err); ok {
		return nil, fmt.Errorf("%s:%d: %w", file, at.line, err)
	} else if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return f, nil
}

func (f *File) decode(text []byte) error {
	root, err := parse(text)
	if err != nil {
		return err
	}
	if root == nil {
		return f.validate()
	}
	// A newer file may have unknown keys, so its version is the better explanation.
	var header struct{ Version *int }
	if root.Decode(&header) == nil && header.Version != nil && *header.Version != version {
		return fmt.Errorf("unsupported version %d of cluster files: this release reads version %d",
			*header.Version, version)
	}
	c := checker{visited: map[visit]bool{}, ports: map[Port]bool{}}
	if err := c.check(root, reflect.TypeFor[File](), "the cluster file", ""); err != nil {
		return err
	}
	if err := root.Decode(f); err != nil {
		return syntaxError(err, nil)
	}
	for _, name := range slices.Sorted(maps.Keys(f.FixedPorts)) {
		if !slices.Contains(f.Ports, name) {
			f.Ports = append(f.Ports, name)
		}
	}
	if err := f.checkTemplates(c.templates); err != nil {
		return err
	}
	return f.validate()
}

func (f *File) validate() error {
	switch {
	case len(f.Servers) == 0:
		return errors.New("a cluster needs servers")
	case f.Client == "" && (len(f.Operations) > 0 || f.Checker != ""):
		return errors.New("operations and checker need a client")
	case f.Final != "" && len(f.Operations) == 0:
		return errors.New("final needs operations")
	case f.Converges && (f.Final == "" || f.Checker == ""):
		return errors.New("converges needs final and checker")
	case slices.Contains(f.Operations, ""):
		return errors.New("an entry of operations is empty")
	}
	for i, s := range f.Servers {
		if s.Command == "" {
			return fmt.Errorf("server %d needs a command", i+1)
		}
		for _, name := range slices.Sorted(maps.Keys(s.Files)) {
			if !filepath.IsLocal(name) || filepath.Base(name) != name {
				return fmt.Errorf("server %d: file name %q must not have a directory", i+1, name)
			}
		}
		if err := s.Env.validate(); err != nil {
			return fmt.Errorf("server %d: %w", i+1, err)
		}
	}
	return f.Env.validate()
}

func (e Env) validate() error {
	for _, name := range slices.Sorted(maps.Keys(e)) {
		switch {
		case name == "" || strings.ContainsAny(name, "= \x00"):
			return fmt.Errorf(`env: invalid name %q: write "NAME: value"`, name)
		case name == "MOLLY_PROPERTIES":
			return errors.New("env: MOLLY_PROPERTIES is reserved, because assertions are reported through it")
		}
	}
	return nil
}

// Commands returns the templates of all commands, each preceded by its variables.
func (f *File) Commands() (list []string) {
	add := func(command string, envs ...Env) {
		var prefix strings.Builder
		for _, env := range envs {
			for _, name := range slices.Sorted(maps.Keys(env)) {
				prefix.WriteString(name + "=" + env[name] + " ")
			}
		}
		if command != "" {
			list = append(list, prefix.String()+command)
		}
	}
	for _, s := range f.Servers {
		add(s.Command, f.Env, s.Env)
		add(s.Ready, f.Env, s.Env)
	}
	for _, command := range []string{f.Setup, f.Leader, f.Client} {
		add(command, f.Env)
	}
	add(f.Checker)
	return list
}

// UsesArgs reports whether a template refers to the arguments of the command line.
func (f *File) UsesArgs() bool {
	templates := f.Commands()
	for _, s := range f.Servers {
		templates = slices.AppendSeq(templates, maps.Values(s.Files))
	}
	return strings.Contains(strings.Join(templates, " "), ".Args")
}
