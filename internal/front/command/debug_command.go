package command

import (
	"github.com/pkg/browser"
	"github.com/spf13/cobra"

	"molly/internal/front/cli"
	"molly/node/trace"
)

type debugFlags struct {
	Debug
	file    string
	browser bool
	exec    ExecPolicy
}

func (s *Set) debugCommand() *cobra.Command {
	var f debugFlags
	c := &cobra.Command{
		Use:   "debug TARGET",
		Short: "Step through executions interactively in a browser",
		RunE:  func(_ *cobra.Command, args []string) error { return s.debug(&f, args) },
	}
	c.Flags().StringVar(&f.file, "open", "", "load the execution and its target from a trace `file`")
	c.Flags().StringVar(&f.Until, "until", "",
		"start by searching for a state that satisfies `condition`")
	c.Flags().IntVar(&f.Port, "port", 0, "listen on this `port` (default: any free port)")
	c.Flags().BoolVar(&f.browser, "browser", true, "open the debugger in a browser")
	f.exec.Register(c)
	return c
}

func (s *Set) debug(f *debugFlags, args []string) (err error) {
	var t *Target
	if f.file == "" {
		t, err = s.open(s.given(args))
	} else if s.isLive(f.file) {
		t, f.Path, err = s.openLive(f.file, args)
	} else if f.Path, err = trace.ReadFile(f.file); err == nil {
		t, err = s.openRecorded(f.file, f.Path, args, f.exec)
	}
	if err != nil {
		return err
	}
	defer t.Close()
	f.Tell = AnnounceDebugger(s.Tool, f.browser)
	return t.Debug(s.Context(), f.Debug)
}

// AnnounceDebugger returns a function that prints the debugger's URL and optionally opens it.
func AnnounceDebugger(t *cli.Tool, open bool) func(url string) {
	return func(url string) {
		t.Printf("The debugger is at %s\nPress Ctrl-C to stop.\n", url)
		_ = t.Flush() // the final flush reports write errors
		if !open {
			return
		}
		go func() { // the launcher may be the browser itself, which needs the server
			if err := browser.OpenURL(url); err != nil {
				t.Complain("cannot open a browser: " + err.Error())
			}
		}()
	}
}
