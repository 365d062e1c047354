package mcp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"molly/internal/base/within"
	"molly/internal/front/process"
)

// Options configure a server.
type Options struct {
	Version string
	// Time is the default time limit of a call, and should be less than the client's. Memory limits
	// the whole process, in bytes. Zero means no limit.
	Time   time.Duration
	Memory int64
}

// instructions describe the server to an assistant.
const instructions = `Molly finds the smallest set of faults that breaks a distributed protocol, or proves that none does.
A protocol is a program in Dedalus: Datalog in which every tuple has a location (its first column) and a time. Read the page
"language" (tool docs) before you write one; the page "cookbook" has idioms, and the tool protocols has complete examples.
A program is given as text, or as files. Its comment "// molly: eot=6 eff=3 crashes=1 nodes=a,b,c" sets the run length and
the failure model; the argument spec overrides it.
Usual order: lint until there are no diagnostics; format; verify; for a counterexample, run and explain with its faults; prove.
"certified" holds for these nodes, inputs and bounds, not for longer runs; "proved" holds for runs of any length.
Results name command-line flags. Pass -D as define, --cap as caps, --invariant as invariants, and the failure model in spec.`

// Serve serves a client until it closes its stream and all pending requests are answered. It fails
// with an I/O error or the context's cause.
func Serve(ctx context.Context, in io.Reader, out io.Writer, o Options) error {
	// By default the SDK advertises listChanged, and then keeps subscriptions/listen open, which would
	// delay the exit forever. The tools and resources never change.
	fixedLists := &sdk.ServerCapabilities{Tools: &sdk.ToolCapabilities{}, Resources: &sdk.ResourceCapabilities{}}
	s := sdk.NewServer(
		&sdk.Implementation{Name: "molly", Title: "Molly", Version: o.Version},
		&sdk.ServerOptions{Instructions: instructions, Capabilities: fixedLists},
	)
	// Even on one core, a long search must not block all other calls.
	w := &worker{options: o, slots: make(chan struct{}, max(2, runtime.GOMAXPROCS(0)))}
	addVerify(s, w)
	addProve(s, w)
	addMutations(s, w)
	addRun(s, w)
	addExplain(s, w)
	addLint(s, w)
	addFormat(s, w)
	addLibrary(s, w)
	err := s.Run(ctx, newConnection(in, out))
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err == nil || errors.Is(err, io.EOF):
		return nil // the client disconnected
	}
	return fmt.Errorf("invalid MCP input: %w", err)
}

// worker runs tool calls within the server's limits.
type worker struct {
	options Options
	slots   chan struct{} // semaphore that limits concurrent calls
}

// answer is the result of a tool.
type answer struct {
	text     string // the command line's output
	document any    // a value of package wire, or nil

	narrowing string // how to get a shorter text, if the tool has arguments for that
	verbatim  bool   // the text is a program, which must not be shortened
}

// add registers a tool. timeout extracts the time limit from its input, in seconds.
func add[In any](s *sdk.Server, w *worker, name, title, description string, timeout func(In) float64, do func(context.Context, *progress, In) (answer, error)) {
	tool := &sdk.Tool{
		Name: name, Title: title, Description: description, InputSchema: schemaOf[In](),
		Annotations: &sdk.ToolAnnotations{Title: title, ReadOnlyHint: true, IdempotentHint: true, OpenWorldHint: new(false)},
	}
	sdk.AddTool(s, tool, func(ctx context.Context, call *sdk.CallToolRequest, in In) (_ *sdk.CallToolResult, _ any, err error) {
		defer func() {
			if p := recover(); p != nil {
				err = fmt.Errorf("internal error in molly: %v\n%s", p, debug.Stack())
			}
		}()
		arrival := time.Now()
		if input, ok := any(&in).(interface{ origin() *source }); ok && len(input.origin().Files) > 0 {
			if request := requestRoots(call); request != nil {
				return request, nil, nil
			}
			input.origin().readable = boundaryOf(ctx, call)
		}
		select {
		case w.slots <- struct{}{}:
			defer func() { <-w.slots }()
		case <-ctx.Done():
			return nil, nil, context.Cause(ctx)
		}
		limited, stop, err := w.limit(ctx, timeout(in), time.Since(arrival))
		if err != nil {
			return nil, nil, err
		}
		defer stop()
		a, err := runWithGrace(limited, func() (answer, error) { return do(limited, startProgress(limited, call), in) })
		if err != nil {
			return nil, nil, errors.New(shortened(userError(err).Error(), ""))
		}
		encoding, cancel := withGrace(limited)
		defer cancel()
		return a.result(encoding, name), nil, nil
	})
}

// grace is how long a call may continue past a limit to produce a partial result.
const grace = 2 * time.Second

// withGrace returns a context that ends a grace period after ctx, or after this call if that is later.
func withGrace(ctx context.Context) (context.Context, context.CancelFunc) {
	late, cancel := context.WithCancelCause(context.Background())
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(grace, func() { cancel(context.Cause(ctx)) }) })
	return late, func() {
		stop()
		cancel(nil)
	}
}

// runWithGrace returns soon after ctx ends, even if work is in a step that cannot be interrupted.
func runWithGrace(ctx context.Context, work func() (answer, error)) (answer, error) {
	overdue, cancel := withGrace(ctx)
	defer cancel()
	var a answer
	err, abandoned := within.Context(overdue, func() (err error) {
		a, err = work()
		return err
	})
	if abandoned != nil {
		return answer{}, context.Cause(ctx)
	}
	return a, err
}

// limit applies the memory limit and a time limit to a call. Zero seconds selects the default.
func (w *worker) limit(ctx context.Context, seconds float64, waited time.Duration) (context.Context, func(), error) {
	if seconds < 0 || seconds > 86_400 {
		return nil, nil, fmt.Errorf("timeout %v: it must be from 0 to 86400 seconds", seconds)
	}
	limits := process.Limits{Time: w.remainingTime(waited), Memory: w.options.Memory}
	if seconds > 0 {
		limits.Time = time.Duration(seconds * float64(time.Second))
	}
	ctx, stop := limits.Bound(ctx)
	return ctx, stop, nil
}

// remainingTime returns the default time limit of a call that has waited for others. The client's
// timeout includes the wait. A tenth always remains, so that a quick call behind long ones succeeds.
func (w *worker) remainingTime(waited time.Duration) time.Duration {
	return max(w.options.Time-waited, w.options.Time/10)
}
