package openflow

import (
	"context"
	"errors"
	"io"
	"net"
	"os/exec"
	"strings"

	"molly/internal/code/live"
	"molly/internal/code/live/child"
)

type process struct {
	group   *child.Group
	address string
}

func (p process) Dial() (net.Conn, error) { return net.Dial("tcp4", p.address) }
func (p process) Stop()                   { p.group.Close() }

// Process is the Launcher for Config.Command, in which {port} is the loopback port to listen on and
// {dir} a temporary directory.
func Process(_ context.Context, c live.Config, log io.Writer, exited func(string)) (Controller, error) {
	if !strings.Contains(strings.Join(c.Command, " "), "{port}") {
		return nil, errors.New("the controller's command must contain {port}, to listen on at 127.0.0.1")
	}
	reserved, err := child.ReservePort()
	if err != nil {
		return nil, err
	}
	reserved.Close()
	group, err := child.NewGroup()
	if err != nil {
		return nil, err
	}
	_, port, _ := net.SplitHostPort(reserved.Addr().String())
	cmd := exec.Command(c.Command[0])
	for _, arg := range c.Command[1:] {
		cmd.Args = append(cmd.Args, strings.NewReplacer("{port}", port, "{dir}", group.Dir).Replace(arg))
	}
	cmd.Stdout, cmd.Stderr = log, log
	p, err := group.Start(cmd)
	if err != nil {
		group.Close()
		return nil, err
	}
	go func() {
		<-p.Done
		exited(p.State().String())
	}()
	return process{group, reserved.Addr().String()}, nil
}
