// Package child starts processes that do not outlive their group, or Molly.
package child

import (
	"cmp"
	"os"
	"os/exec"
	"sync"
	"time"
)

// Group owns processes and a temporary directory.
type Group struct {
	Dir string

	mu      sync.Mutex
	running map[*Process]bool
	janitor *janitor
}

// NewGroup creates the directory. The caller must close the group.
func NewGroup() (*Group, error) {
	dir, err := os.MkdirTemp("", "molly-nodes-")
	if err != nil {
		return nil, err
	}
	j, err := startJanitor(dir)
	if err != nil {
		_ = os.Remove(dir) // it is empty
		return nil, err
	}
	return &Group{Dir: dir, running: map[*Process]bool{}, janitor: j}, nil
}

// Process is a command together with its descendants.
type Process struct {
	cmd *exec.Cmd
	// Done is closed when the process has exited and its output has been copied.
	Done chan struct{}
}

// Start starts a command. Its output writers must not block once the caller kills it.
func (g *Group) Start(cmd *exec.Cmd) (*Process, error) {
	isolate(cmd)
	cmd.WaitDelay = cmp.Or(cmd.WaitDelay, 5*time.Second) // descendants may keep the pipes open
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &Process{cmd, make(chan struct{})}
	g.track(p, true)
	go func() {
		_ = cmd.Wait() // see State
		kill(cmd.Process)
		g.track(p, false)
		close(p.Done)
	}()
	return p, nil
}

func (g *Group) track(p *Process, running bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.running[p] = true
	if !running {
		delete(g.running, p)
	}
	var ids []int
	for p := range g.running {
		ids = append(ids, p.ID())
	}
	g.janitor.watch(ids)
}

// Close kills the processes, waits for them and removes the directory.
func (g *Group) Close() {
	var wait sync.WaitGroup
	g.mu.Lock()
	for p := range g.running {
		wait.Go(p.Kill)
	}
	g.mu.Unlock()
	wait.Wait()
	_ = os.RemoveAll(g.Dir) // the janitor tries again
	g.janitor.stop()
}

// ID returns the process ID.
func (p *Process) ID() int { return p.cmd.Process.Pid }

// State returns the exit status, or nil while the process runs.
func (p *Process) State() *os.ProcessState {
	select {
	case <-p.Done:
		return p.cmd.ProcessState
	default:
		return nil
	}
}

// Kill kills the process and waits for it.
func (p *Process) Kill() {
	if p.State() == nil {
		kill(p.cmd.Process)
		<-p.Done
	}
}
