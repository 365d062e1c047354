package livecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
	"github.com/spf13/cobra"

	"molly/internal/base/shell"
	"molly/internal/dev/livenodes"
	"molly/internal/front/cli"
	"molly/internal/front/command"
	"molly/internal/front/process"
	"molly/internal/front/target"
)

// The test binary also serves as molly and as the programs under test.
func TestMain(m *testing.M) {
	switch args := append(os.Args, ""); args[1] {
	case "molly":
		code, _ := execute(os.Args[2:])
		os.Exit(code)
	case "node":
		fmt.Fprintln(os.Stderr, livenodes.Serve(context.Background(), maelstrom.NewNode(), args[2], args[3]))
	case "sequential":
		sequentialRace()
	case "register":
		registers(args[2])
	case "bad":
		misbehave(args[2])
	default:
		m.Run()
	}
}

// sequentialRace is the broadcast variant "race" with one handler at a time.
func sequentialRace() {
	n, values := maelstrom.NewNode(), []int{}
	for in := json.NewDecoder(os.Stdin); ; {
		var m maelstrom.Message
		var body struct {
			maelstrom.InitMessageBody
			Message int
			Values  []int
		}
		if in.Decode(&m) != nil || json.Unmarshal(m.Body, &body) != nil {
			return
		}
		switch body.Type {
		case "init":
			n.Init(body.NodeID, body.NodeIDs)
		case "replace":
			values = body.Values
			continue
		case "broadcast":
			values = append(values, body.Message)
			for _, peer := range n.NodeIDs() {
				if peer != n.ID() {
					n.Send(peer, map[string]any{"type": "replace", "values": values})
				}
			}
		}
		n.Reply(m, map[string]any{"type": body.Type + "_ok", "messages": values})
	}
}

// registers is a store without cas. It answers cas with the given error code, or exits if the code is
// not a number.
func registers(code string) {
	values := map[int]any{}
	for in := json.NewDecoder(os.Stdin); ; {
		var m maelstrom.Message
		var body struct {
			maelstrom.MessageBody
			Key   int
			Value any
		}
		if in.Decode(&m) != nil || json.Unmarshal(m.Body, &body) != nil {
			return
		}
		reply := map[string]any{"type": body.Type + "_ok", "in_reply_to": body.MsgID, "value": values[body.Key]}
		if body.Type == "write" && code != "forget" {
			values[body.Key] = body.Value
		} else if body.Type == "cas" {
			reply["type"], reply["code"] = "error", json.Number(code)
		}
		if json.NewEncoder(os.Stdout).Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": reply}) != nil {
			return
		}
	}
}

func misbehave(how string) {
	fmt.Fprintln(os.Stderr, "last words")
	n := maelstrom.NewNode()
	n.Handle("echo", func(m maelstrom.Message) error {
		switch how {
		case "crash", "once":
			os.Exit(7)
		case "refuse":
			return maelstrom.NewRPCError(maelstrom.TemporarilyUnavailable, "busy")
		case "astray":
			return n.Send("n9", map[string]any{})
		}
		return n.Reply(m, map[string]any{"type": "echo_ok"})
	})
	n.Handle("broadcast", func(m maelstrom.Message) error {
		if how == "refuse" {
			return maelstrom.NewRPCError(maelstrom.TemporarilyUnavailable, "busy")
		}
		return n.Reply(m, map[string]any{"type": "broadcast_ok"})
	})
	for _, kind := range []string{"topology", "read"} {
		n.Handle(kind, func(m maelstrom.Message) error {
			if how == "unreadable" && kind == "read" {
				return maelstrom.NewRPCError(maelstrom.TemporarilyUnavailable, "stream not found")
			}
			return n.Reply(m, map[string]any{"type": kind + "_ok", "messages": []int{}})
		})
	}
	if how == "once" && os.Mkdir("first", 0o700) != nil && os.Mkdir("second", 0o700) == nil {
		for err := os.Mkdir("waiting", 0o700); err == nil; _, err = os.Stat("waiting") {
			time.Sleep(10 * time.Millisecond)
		}
	}
	switch how {
	case "exit":
		os.Exit(7)
	case "garbage":
		fmt.Println("listening...")
	case "endless":
		os.Stdout.Write(make([]byte, 9<<20))
	case "flood":
		for {
			fmt.Println(`{"src":"n0","dest":"n0","body":{}}`)
		}
	case "deaf":
		fmt.Println(`{"src":"n0","dest":"c2","body":{"type":"init_ok","in_reply_to":1}}`)
	case "mute":
	default:
		fmt.Fprintln(os.Stderr, n.Run())
		return
	}
	time.Sleep(time.Hour)
}

func execute(args []string) (int, string) {
	var stdout, stderr bytes.Buffer
	tool := &cli.Tool{Process: process.New("molly", strings.NewReader(""), &stdout, &stderr)}
	root := &cobra.Command{Use: "molly", SilenceErrors: true, SilenceUsage: true}
	command.New(tool, Resolver{target.Resolver{Tool: tool}}).WithLive(NewTraces(tool)).
		WithMergers(map[string]command.Merger{"live": Merge}).Mount(root)
	root.AddCommand(Command(tool), Maelstrom(tool), Simulate(tool), Build(tool))
	code := tool.Run(func(context.Context) int {
		return tool.Execute(root, args, cli.Classify)
	}, tool.Abandon)
	return code, stdout.String() + stderr.String()
}

// patient starts a command line whose verdict does not depend on the machine's load.
const patient = "live --init-timeout 5m --request-timeout 5m --time-limit 200ms --rate 50 --replays 1 --settle 1ms "

// expect runs a command line, in which SELF is the test binary.
func expect(t testing.TB, line string, code int, texts ...string) string {
	t.Helper()
	args, err := shell.Split(line)
	self, err2 := os.Executable()
	if err != nil || err2 != nil {
		t.Fatal(err, err2)
	}
	for i := range args {
		args[i] = strings.ReplaceAll(args[i], "SELF", shell.Quote(self))
	}
	got, output := execute(args)
	if got != code {
		t.Fatalf("%s: exit code %d, want %d\n%s", line, got, code, output)
	}
	for _, text := range texts {
		if !strings.Contains(output, text) {
			t.Errorf("%s: no %q in\n%s", line, text, output)
		}
	}
	return output
}

func need(t *testing.T, program string) {
	if _, err := exec.LookPath(program); err != nil {
		t.Skip(err)
	}
}
