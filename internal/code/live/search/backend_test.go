package search

import (
	"context"
	"io"
	"log"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"

	"molly/internal/code/live"
	"molly/internal/dev/livenodes"
)

func init() { log.SetOutput(io.Discard) } // Maelstrom's library logs every message

// goroutines runs the programs of livenodes in this process. In a synctest bubble they have
// virtual time, so the tests do not depend on the machine's load.
type goroutines struct {
	config  live.Config
	began   time.Time
	outputs chan live.Output
	inputs  map[int]*io.PipeWriter
	stop    map[int]func()
	paused  map[int][][]byte
}

func openGoroutines(_ context.Context, c live.Config) (live.Backend, error) {
	return &goroutines{
		c, time.Now(), make(chan live.Output, 1000), map[int]*io.PipeWriter{}, map[int]func(){}, map[int][][]byte{},
	}, nil
}

func (g *goroutines) Start(i int) error {
	ctx, stop := context.WithCancel(context.Background())
	n := maelstrom.NewNode()
	n.Stdin, g.inputs[i] = io.Pipe()
	n.Stdout = &live.Lines{Node: i, Emit: func(out live.Output) {
		if ctx.Err() == nil {
			g.outputs <- live.Output{Node: i, Kind: live.Stderr, Data: out.Data}
			g.outputs <- out
		}
	}}
	g.stop[i] = stop
	go livenodes.Serve(ctx, n, g.config.Workload, g.config.Command[0])
	return nil
}

func (g *goroutines) Kill(i int) {
	time.Sleep(time.Nanosecond) // lets handlers take the replies that have arrived; the library leaks them otherwise
	g.stop[i]()
	g.inputs[i].Close()
}

func (g *goroutines) Pause(i int, paused bool) error {
	held := g.paused[i]
	g.paused[i] = nil
	if paused {
		g.paused[i] = [][]byte{}
	}
	for _, line := range held {
		g.Send(i, line)
	}
	return nil
}

func (g *goroutines) Send(i int, line []byte) error {
	if g.paused[i] != nil {
		g.paused[i] = append(g.paused[i], line)
		return nil
	}
	_, err := io.WriteString(g.inputs[i], string(line)+"\n")
	time.Sleep(time.Nanosecond) // the node handles one message at a time, which makes runs nearly deterministic
	return err
}

func (g *goroutines) Next(deadline time.Duration) (live.Output, bool) {
	select {
	case out := <-g.outputs:
		return out, true
	case <-time.After(deadline - g.Now()):
		return live.Output{}, false
	}
}

func (g *goroutines) Now() time.Duration { return time.Since(g.began) }
func (g *goroutines) Stderr(int) string  { return "" }

func (g *goroutines) Close() {
	for i := range g.stop {
		g.Kill(i)
	}
}
