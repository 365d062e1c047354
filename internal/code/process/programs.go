package process

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"molly/internal/base/logtail"
	"molly/internal/code/live/child"
	"molly/node"
)

// exitGrace is how long an exiting process has to finish its output. Tests can raise it.
var exitGrace = time.Second

// Program is the command line of a node.
type Program struct {
	Name    string   // of the node
	Command []string // the program and its arguments
}

// System returns a system whose nodes are child processes that communicate over standard input and
// output. Concurrent executions have separate processes; successive ones reuse them through a start
// request.
//
// closeAll kills all processes, including those in the middle of a step.
func System(name string, programs []Program, order node.Order, limit Limits) (s *node.System, closeAll func(), err error) {
	p := newProgramSource(programs, limit)
	var names []string
	for _, x := range programs {
		if x.Name == "" || len(x.Command) == 0 {
			return nil, nil, fmt.Errorf("node %q has no command: expected NAME=COMMAND", x.Name)
		}
		if slices.Contains(names, x.Name) {
			return nil, nil, fmt.Errorf("duplicate node name %q", x.Name)
		}
		names = append(names, x.Name)
	}
	s = system(name, names, order, p, limit)
	s.Reload = p.endIdle
	return s, p.close, nil
}

func system(name string, names []string, order node.Order, from source, limit Limits) *node.System {
	s := &node.System{
		Name: name, Nodes: names, Order: order, Decode: decode, Remote: true,
		StepLimit: -1, // Limits.Answer applies instead
		New: func(i int) node.Node {
			return &Node{source: from, i: i, names: names, allowExit: limit.AllowExit}
		},
	}
	for i := range names {
		s.Setup = append(s.Setup, node.Action{Kind: node.Start, Node: i})
	}
	return s
}

// programSource starts programs.
type programSource struct {
	programs []Program
	limit    Limits
	dirs     directories
	started  atomic.Bool // some process has answered its first request

	mu     sync.Mutex
	idle   [][]*connection // by node: processes that are free for the next execution
	all    map[*connection]bool
	closed bool
}

var errClosed = errors.New("all processes have been stopped")

func newProgramSource(programs []Program, limit Limits) *programSource {
	return &programSource{
		programs: programs, limit: limit.orDefault(),
		idle: make([][]*connection, len(programs)), all: map[*connection]bool{},
	}
}

func (p *programSource) stopped() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.closed
}

func (p *programSource) open(i int, dir string) (_ *connection, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return nil, errClosed
	}
	for n := len(p.idle[i]); n > 0 && dir == ""; n = len(p.idle[i]) {
		c := p.idle[i][n-1]
		p.idle[i] = p.idle[i][:n-1]
		if !c.gone.Load() {
			c.stderr.Reset()
			return c, nil
		}
		go c.end() // it exited while idle
	}
	cmd := exec.Command(p.programs[i].Command[0], p.programs[i].Command[1:]...)
	if dir == "" {
		if dir, err = p.dirs.create(); err != nil {
			return nil, err
		}
	}
	// Python orders its sets differently in each process unless the hash seed is fixed.
	cmd.Env = slices.Concat([]string{"PYTHONHASHSEED=0"}, os.Environ(),
		[]string{"MOLLY_NODE=" + p.programs[i].Name, "MOLLY_DIR=" + dir})
	loaded := codeOf(cmd)
	c, err := p.start(cmd)
	if err != nil {
		return nil, fmt.Errorf("cannot start: %w", err)
	}
	c.dir, c.code = dir, loaded
	p.all[c] = true
	return c, nil
}

// start starts a command whose directory exists, and connects to it.
func (p *programSource) start(cmd *exec.Cmd) (c *connection, err error) {
	// The pipe of cmd.StdoutPipe would close when the process exits, before its last output is read.
	out, childOut, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer childOut.Close()
	stderr := &logtail.Tail{}
	cmd.Stdout, cmd.Stderr = childOut, stderr
	cmd.WaitDelay = exitGrace // its children may keep its output open
	var running *child.Process
	in, err := cmd.StdinPipe()
	if err == nil {
		running, err = p.dirs.group.Start(cmd)
	}
	if err != nil {
		_ = out.Close() // nothing was read
		return nil, err
	}
	c = connect(out, in, p.limit, sync.OnceValue(func() error {
		_ = in.Close()
		// A process that has closed its output is exiting, so let it finish writing to standard error.
		if c.gone.Load() || c.finishing.Load() {
			select {
			case <-running.Done:
			case <-time.After(exitGrace):
			}
		}
		running.Kill()
		_ = out.Close()
		p.mu.Lock()
		delete(p.all, c)
		p.mu.Unlock()
		if state := running.State(); state != nil && !state.Success() {
			return &exec.ExitError{ProcessState: state}
		}
		return nil
	}))
	c.stderr = stderr
	return c, nil
}

func (p *programSource) release(i int, c *connection) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle[i] = append(p.idle[i], c)
}

// endIdle ends the processes that no execution uses.
func (p *programSource) endIdle() {
	p.mu.Lock()
	list := slices.Concat(p.idle...)
	clear(p.idle)
	p.mu.Unlock()
	for _, c := range list {
		_ = c.end() // the error only reports the kill signal
	}
}

func (p *programSource) close() {
	p.mu.Lock()
	list := slices.Collect(maps.Keys(p.all))
	p.idle, p.closed = make([][]*connection, len(p.programs)), true
	p.mu.Unlock()
	var ended sync.WaitGroup
	for _, c := range list {
		ended.Go(func() { _ = c.end() })
	}
	ended.Wait()
	p.dirs.removeAll()
}
