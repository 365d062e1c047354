// Package tcp runs real servers behind loopback proxies that can partition them.
package tcp

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"go.yaml.in/yaml/v3"

	"molly/internal/base/shell"
	"molly/internal/base/textfile"
	"molly/internal/live"
)

// Faults lists the faults that apply to byte streams.
var Faults = []string{live.Partition, live.Cut, live.Pause, live.Kill}

// Cluster is a cluster file. Commands and file contents are templates over a member.
type Cluster struct {
	Version int // 1 if absent
	// Options are defaults for the flags of molly live.
	Options map[string]Option
	Ports   []string
	// Servers run on every node. Each starts when the previous one is ready everywhere.
	Servers []Server
	// Setup runs once on the first member, when all servers of a new cluster are ready. It is optional.
	Setup string
	// Leader succeeds on the member that is to be called n0. It is optional.
	Leader string
	// Client translates Maelstrom requests for one node.
	Client string

	dir string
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
	Ready   string            // repeated until it succeeds
	Files   map[string]string // written to the member's directory before the first start
}

// member is the data of the templates.
type member struct {
	Index       int
	Dir         string
	Port, Proxy map[string]int
	All         []*member
}

// Load reads and validates a cluster file.
func Load(file string) (*Cluster, error) {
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
	c := &Cluster{dir: filepath.Dir(file)}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	if err = decoder.Decode(c); err == nil || len(bytes.TrimSpace(text)) == 0 {
		err = c.validate()
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return c, nil
}

func (c *Cluster) validate() error {
	if len(c.Ports) == 0 || len(c.Servers) == 0 || c.Client == "" {
		return errors.New("a cluster needs ports, servers and client")
	}
	for _, name := range slices.Sorted(maps.Keys(c.Options)) {
		if c.Options[name].Line == 0 {
			return fmt.Errorf("option %s has no value", name)
		}
	}
	for i, s := range c.Servers {
		if s.Command == "" || s.Ready == "" {
			return fmt.Errorf("server %d needs command and ready", i+1)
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
func (c *Cluster) Commands() (list []string) {
	for _, s := range c.Servers {
		list = append(list, s.Command, s.Ready)
	}
	return slices.DeleteFunc(append(list, c.Setup, c.Leader, c.Client), func(s string) bool { return s == "" })
}

func (m *member) expand(text string) (string, error) {
	var out strings.Builder
	t, err := template.New("cluster").Option("missingkey=error").Parse(text)
	if err == nil {
		err = t.Execute(&out, m)
	}
	if err != nil {
		return "", fmt.Errorf("invalid template %.60q: %w", text, err)
	}
	return out.String(), nil
}

// command expands a template. The command runs in the directory of the cluster file.
func (c *Cluster) command(text string, m *member) (*exec.Cmd, error) {
	line, err := m.expand(text)
	if err != nil {
		return nil, err
	}
	words, err := shell.Split(line)
	if err != nil || len(words) == 0 {
		return nil, errors.Join(fmt.Errorf("invalid command %q", line), err)
	}
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir = c.dir
	return cmd, nil
}
