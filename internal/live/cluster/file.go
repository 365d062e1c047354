// Package cluster reads cluster files, which describe servers for real and for simulated runs.
package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"go.yaml.in/yaml/v3"

	"molly/internal/base/nearest"
	"molly/internal/base/shell"
	"molly/internal/base/textfile"
	"molly/internal/live/workload"
)

// File is a cluster file. Commands and file contents are templates over a Member.
type File struct {
	Version int // 1 if absent
	// Options are defaults for the flags of molly live.
	Options map[string]Option
	// Simulation has options that take precedence in the simulator.
	Simulation map[string]Option
	Ports      []string
	// Servers run on every node. Each starts when the previous one is ready everywhere.
	Servers []Server
	// Setup runs once on the first member, when all servers of a new cluster are ready. It is optional.
	Setup string
	// Leader succeeds on the member that is to be called n0. It is optional.
	Leader string
	// Client translates Maelstrom requests for one node.
	Client string

	// Operations are the templates of a custom workload, and Final is its final read.
	Operations []string
	Final      string
	// Checker is a command that judges a history. With Converges, it gets time to pass.
	Checker   string
	Converges bool

	// Dir is the directory of the file, in which its commands run.
	Dir string `yaml:"-"`
}

// version is the latest version of the file format.
const version = 1

// Option is a value or a list of values.
type Option struct {
	Values []string
	Line   int
}

// UnmarshalYAML implements yaml.Unmarshaler.
func (o *Option) UnmarshalYAML(n *yaml.Node) error {
	o.Line, o.Values = n.Line, []string{n.Value}
	if n.Kind != yaml.ScalarNode && n.Decode(&o.Values) != nil {
		return fmt.Errorf("line %d: an option must be a value or a list of values", n.Line)
	}
	return nil
}

// Server is a process of a node.
type Server struct {
	Command string
	Ready   string            // repeated until it succeeds; by default, a port must be open
	Files   map[string]string // written to the member's directory before the first start
}

// Member is the data of the templates.
type Member struct {
	Index       int
	Args        string
	Host, Dir   string
	Port, Proxy map[string]int
	All         []*Member
}

// Load reads and validates a cluster file.
func Load(file string) (*File, error) {
	text, err := textfile.ReadFile(file, textfile.MaxSize)
	if err != nil {
		return nil, err
	}
	// A newer file may have unknown keys, so its version is the better explanation.
	var header struct{ Version *int }
	if yaml.Unmarshal(text, &header) == nil && header.Version != nil && *header.Version != version {
		return nil, fmt.Errorf("%s: unsupported version %d of cluster files: this release reads version %d",
			file, *header.Version, version)
	}
	f := &File{Dir: filepath.Dir(file)}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	if err = decoder.Decode(f); err == nil || len(bytes.TrimSpace(text)) == 0 {
		err = f.validate()
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return f, nil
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
	}
	for _, options := range []map[string]Option{f.Options, f.Simulation} {
		for _, name := range slices.Sorted(maps.Keys(options)) {
			if options[name].Line == 0 {
				return fmt.Errorf("option %s has no value", name)
			}
		}
	}
	for _, text := range f.Operations {
		if _, err := workload.ParseOperation(text); err != nil {
			return err
		}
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
	}
	return nil
}

// Commands returns the templates of all commands.
func (f *File) Commands() (list []string) {
	for _, s := range f.Servers {
		list = append(list, s.Command, s.Ready)
	}
	return slices.DeleteFunc(append(list, f.Setup, f.Leader, f.Client, f.Checker), func(s string) bool { return s == "" })
}

// Expand executes a template.
func (m *Member) Expand(text string) (string, error) {
	var out strings.Builder
	t, err := template.New("cluster").Option("missingkey=error").Parse(text)
	if err == nil {
		err = t.Execute(&out, m)
	}
	if err != nil {
		if _, port, ok := strings.Cut(err.Error(), "map has no entry for key "); ok {
			known := slices.Sorted(maps.Keys(m.Port))
			err = fmt.Errorf("ports has no entry %s%s", port, nearest.Hint(strings.Trim(port, `"`), known))
		}
		return "", fmt.Errorf("invalid template %.60q: %w", text, err)
	}
	return out.String(), nil
}

// Words expands the template of a command.
func (m *Member) Words(text string) ([]string, error) {
	line, err := m.Expand(text)
	if err != nil {
		return nil, err
	}
	words, err := shell.Split(line)
	if err != nil || len(words) == 0 {
		return nil, errors.Join(fmt.Errorf("invalid command %q", line), err)
	}
	return words, nil
}
