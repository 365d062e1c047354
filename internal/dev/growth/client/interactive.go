package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
)

// An interactive command runs until it is interrupted.
type interactive struct {
	command *exec.Cmd
	lines   *bufio.Scanner // of its standard output and standard error
}

func start(args ...string) (*interactive, error) {
	c := exec.Command("molly", args...)
	out, err := c.StdoutPipe()
	if err != nil {
		return nil, err
	}
	c.Stderr = c.Stdout
	return &interactive{c, bufio.NewScanner(out)}, c.Start()
}

// await returns the next output that matches a pattern.
func (c *interactive) await(pattern string) (string, error) {
	expected, skipped := regexp.MustCompile(pattern), ""
	for c.lines.Scan() {
		if match := expected.FindString(c.lines.Text()); match != "" {
			return match, nil
		}
		skipped += "\n" + c.lines.Text()
	}
	return "", fmt.Errorf("the output lacks %s:%s", pattern, skipped)
}

func (c *interactive) stop() {
	_ = c.command.Process.Signal(os.Interrupt) // it fails only if the command has exited
	_ = c.command.Wait()                       // the exit code only reports the interrupt
}

// viaWatch waits for the verdict of watch, and then appends a number of comments, one per save.
func viaWatch(_ context.Context, r request) (string, error) {
	saves, err := strconv.Atoi(r.argument)
	if err != nil {
		return "", err
	}
	watch, err := start("watch", file)
	if err != nil {
		return "", err
	}
	defer watch.stop()
	verdict, err := watch.await(`^certified`)
	if err == nil {
		_, err = watch.await(`^Watching`)
	}
	for i := 1; i <= saves && err == nil; i++ {
		if err = os.WriteFile(file, []byte(r.source+strings.Repeat("// a comment\n", i)), 0o666); err == nil {
			_, err = watch.await(`^unchanged`)
		}
	}
	return verdict, err
}

// viaDebugger opens s.trace, and goes back a number of steps, one per request.
func viaDebugger(_ context.Context, r request) (string, error) {
	steps, err := strconv.Atoi(r.argument)
	if err != nil {
		return "", err
	}
	debugger, err := start("debug", "--open", "s.trace", "--browser=false")
	if err != nil {
		return "", err
	}
	defer debugger.stop()
	url, err := debugger.await(`http://127\.0\.0\.1:\d+/\w+/`)
	if err != nil {
		return "", err
	}
	last, err := decodeReply(http.Get(url + "view"))
	now := last
	for i := 0; i < steps && err == nil; i++ {
		travel := fmt.Sprintf(`{"state": %d}`, now.Current-1)
		if _, err = decodeReply(http.Post(url+"travel", "application/json", strings.NewReader(travel))); err == nil {
			// Like the page, it asks only for the states of the history that it does not have.
			now, err = decodeReply(http.Get(fmt.Sprint(url, "view?since=", last.Current)))
		}
	}
	return fmt.Sprintf("went back %d steps", last.Current-now.Current), err
}

// A reply is the debugger's view, or its response to a request.
type reply struct {
	Current int
	Error   string
}

func decodeReply(response *http.Response, err error) (r reply, _ error) {
	if err != nil {
		return r, err
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&r)
	if r.Error != "" {
		err = errors.New(r.Error)
	}
	return r, err
}
