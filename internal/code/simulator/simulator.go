// Package simulator runs the servers of a cluster file as WebAssembly modules, deterministically, with a
// simulated network, disks and clocks.
package simulator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"molly/internal/base/nearest"
	"molly/internal/base/shell"
	"molly/internal/code/live"
	"molly/internal/code/live/build"
	"molly/internal/code/live/cluster"
	"molly/internal/code/live/wasm"
)

// Simulator has the compiled programs of a cluster. It is safe for concurrent use.
type Simulator struct {
	file     *cluster.File
	members  []*cluster.Member
	programs map[string]*wasm.Program // by file name
	// standalone marks a Maelstrom program, which is the client and the server of its node.
	standalone bool

	Warnings []string // about ready commands that the simulator does not run
	Stale    string   // describes a module whose source has changed
}

// The ports of member i start at firstPort + i*portsPerMember.
const firstPort, portsPerMember = 7000, 100

// dataDir is the directory of a member on its disk.
const dataDir = "/data"

func newSimulator(file *cluster.File, c live.Config) *Simulator {
	s := &Simulator{file: file, programs: map[string]*wasm.Program{}, members: make([]*cluster.Member, c.Nodes)}
	for i := range s.members {
		ports := map[string]int{}
		for j, name := range file.Ports {
			ports[name] = cmp.Or(file.FixedPort(name, i), avoidFixed(file, firstPort+i*portsPerMember+j))
		}
		s.members[i] = &cluster.Member{
			Index: i, Args: c.Args, Host: c.Name(i), Dir: dataDir, Port: ports, Proxy: ports, All: s.members,
		}
	}
	return s
}

// avoidFixed moves a port beyond those of all members if the file has fixed it.
func avoidFixed(file *cluster.File, port int) int {
	const maxMembers = 200
	for _, fixed := range file.FixedPorts {
		if slices.Contains(fixed, cluster.Port(port)) {
			return avoidFixed(file, port+maxMembers*portsPerMember)
		}
	}
	return port
}

// Standalone returns the simulator for a Maelstrom program.
func Standalone(p *wasm.Program, c live.Config) *Simulator {
	s := newSimulator(&cluster.File{}, c)
	s.standalone, s.programs[""] = true, p
	return s
}

// Load compiles the modules of a cluster. It calls progress before each.
func Load(ctx context.Context, file *cluster.File, c live.Config, progress func(string)) (*Simulator, error) {
	if len(file.Ports) > portsPerMember {
		return nil, fmt.Errorf("%s: a simulated member has at most %d ports", c.Cluster, portsPerMember)
	}
	s := newSimulator(file, c)
	modules, err := s.modules()
	for _, name := range modules {
		if err == nil && s.programs[name] == nil {
			progress("compiling " + name)
			s.programs[name], err = wasm.Compile(ctx, name, wasm.CacheDir())
			if err == nil && s.programs[name].Manifest == nil {
				err = fmt.Errorf("%s has no sockets or files: build it with molly build instead of go build", name)
			} else if err == nil {
				s.Stale = cmp.Or(s.Stale, s.programs[name].Manifest.Stale(name))
			}
		}
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// Modules returns the files that a simulation of a cluster runs.
func Modules(file *cluster.File, c live.Config) ([]string, error) {
	return newSimulator(file, c).modules()
}

// Targets returns the files that a simulation needs and that Go packages may provide.
func Targets(file *cluster.File, c live.Config) (targets []build.Target, err error) {
	s := newSimulator(file, c)
	type use struct {
		template string
		required bool
	}
	uses := []use{{file.Setup, true}, {file.Client, true}}
	for _, server := range slices.Backward(file.Servers) {
		uses = append([]use{{server.Command, true}}, append(uses, use{server.Ready, false})...)
	}
	for _, u := range slices.DeleteFunc(uses, func(u use) bool { return u.template == "" }) {
		for _, m := range s.members {
			module, args, err := s.resolve(u.template, m)
			if err != nil {
				return nil, err
			}
			known := slices.ContainsFunc(targets, func(t build.Target) bool { return t.File == module })
			if !known && !filepath.IsAbs(args[0]) {
				targets = append(targets, build.Target{File: module, Required: u.required})
			}
		}
	}
	if words, err := new(cluster.Member).Words(file.Checker); err == nil && isLocalPath(words[0]) {
		targets = append(targets, build.Target{File: filepath.Join(file.Dir, words[0])})
	}
	return targets, nil
}

func (s *Simulator) modules() (files []string, err error) {
	add := func(template string, optional bool) error {
		for _, m := range s.members {
			name, args, err := s.resolve(template, m)
			if err != nil {
				return err
			}
			if _, err = os.Stat(name); err == nil {
				files = append(files, name)
			} else if !errors.Is(err, fs.ErrNotExist) {
				return err
			} else if !optional || (isLocalPath(args[0]) && !isFile(filepath.Join(s.file.Dir, args[0]))) {
				built, _ := fs.Glob(os.DirFS(filepath.Dir(name)), "*.wasm")
				return fmt.Errorf("%s does not exist%s\nhint: the simulator can run %s only as a Go program "+
					"from molly build", name, nearest.Hint(filepath.Base(name), built), shell.Quote(args[0]))
			} else {
				s.Warnings = slices.Compact(append(s.Warnings, fmt.Sprintf("%s does not exist, so the simulator "+
					"waits for an open port instead of running the ready command", name)))
			}
		}
		return nil
	}
	for _, server := range s.file.Servers {
		if err = add(server.Command, false); err == nil && server.Ready != "" {
			err = add(server.Ready, true)
		}
		if err != nil {
			return nil, err
		}
	}
	for _, template := range []string{s.file.Setup, s.file.Client} {
		if template != "" && err == nil {
			err = add(template, false)
		}
	}
	return files, err
}

// resolve expands a command. Its module is the program's name with .wasm, beside the cluster file.
func (s *Simulator) resolve(template string, m *cluster.Member) (module string, args []string, err error) {
	if args, err = m.Words(template); err != nil {
		return "", nil, err
	}
	if module = strings.TrimSuffix(args[0], ".wasm") + ".wasm"; !filepath.IsAbs(module) {
		module = filepath.Join(s.file.Dir, module)
	}
	return module, args, nil
}

// Implied reports whether a cluster can only be simulated, because its first server is a module.
func Implied(file *cluster.File) bool {
	words, _ := shell.Split(file.Servers[0].Command)
	if len(words) == 0 || strings.HasSuffix(words[0], ".wasm") {
		return len(words) > 0
	}
	program := filepath.Join(file.Dir, words[0])
	return isLocalPath(words[0]) && !isFile(program) && isFile(program+".wasm")
}

// isLocalPath reports whether a program is named relative to the cluster file.
func isLocalPath(program string) bool {
	return !filepath.IsAbs(program) && strings.Contains(program, "/")
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && !info.IsDir()
}

// FreeIdleMemory returns the memories of ended processes to the system.
func (s *Simulator) FreeIdleMemory() {
	for _, p := range s.programs {
		p.FreeIdleMemory()
	}
}

// Close releases the machine code.
func (s *Simulator) Close() {
	for _, p := range s.programs {
		if p != nil {
			p.Close()
		}
	}
}
