package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"time"

	"go.temporal.io/api/enums/v1"

	"molly/internal/code/live/child"
)

// devServer is Temporal's development server on loopback.
type devServer struct {
	connection
	process *child.Process
}

// start returns when the server is ready. The first call picks a free port.
func (s *devServer) start(ctx context.Context, group *child.Group, flags ...string) (err error) {
	if s.address == "" {
		l, err := child.ReservePort()
		if err != nil {
			return err
		}
		s.address = l.Addr().String()
		l.Close()
	}
	ip, port, _ := net.SplitHostPort(s.address)
	var output bytes.Buffer
	args := []string{"server", "start-dev", "--headless", "--ip", ip, "--port", port}
	cmd := exec.Command("temporal", append(args, flags...)...)
	cmd.Env, cmd.Stderr = append(os.Environ(), "TEMPORAL_VERSION_CHECK_DISABLED=1"), &output
	if s.process, err = group.Start(cmd); errors.Is(err, exec.ErrNotFound) {
		return errors.New("name a server with --address, or install the temporal command for a local one:\n" +
			"  conda install -c conda-forge temporalio-cli")
	} else if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	for err = s.probe(ctx); err != nil; err = s.probe(ctx) {
		if ctx.Err() != nil || s.process.State() != nil {
			s.process.Kill()
			return fmt.Errorf("temporal server start-dev did not start: %v\n%s", err, &output)
		}
		time.Sleep(100 * time.Millisecond)
	}
	return nil
}

func (s *devServer) probe(ctx context.Context) error {
	c, err := s.dial(ctx)
	if err == nil {
		defer c.Close()
		_, err = c.DescribeTaskQueue(ctx, "molly", enums.TASK_QUEUE_TYPE_ACTIVITY)
	}
	return err
}
