package tcp

import (
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestCutHoldsBytesAndCloses(t *testing.T) {
	n, listener := newNetwork(), must(net.Listen("tcp4", "127.0.0.1:0"))
	defer n.close()
	defer listener.Close()
	n.members[os.Getpid()] = 0
	client := must(net.Dial("tcp4", fmt.Sprint("127.0.0.1:", must(n.listen(1, listener.Addr().String())))))
	server := must(listener.Accept())
	defer server.Close()
	if peerInode(server) == 0 {
		t.Skip("this kernel has no sock_diag")
	}
	n.setCuts(map[link]bool{{0, 1}: true})
	fmt.Fprint(server, "x")
	must(client.Read(make([]byte, 1))) // the other direction works
	fmt.Fprint(client, "held")
	client.Close()
	server.SetDeadline(time.Now().Add(100 * time.Millisecond))
	if got, err := io.ReadAll(server); len(got) > 0 || err == nil {
		t.Fatalf("read %q, %v through a cut", got, err)
	}
	for !n.holds(link{0, 1}) {
		time.Sleep(time.Millisecond)
	}
	if n.holds(link{1, 0}) {
		t.Error("the direction without a cut holds traffic")
	}
	n.setCuts(nil)
	server.SetDeadline(time.Time{})
	if got := must(io.ReadAll(server)); string(got) != "held" || !n.used.Load() {
		t.Errorf("read %q after healing", got)
	}
}

func TestInvalidClusters(t *testing.T) {
	const start = "ports: [a]\nclient: cat\nservers:\n- ready: 'false'\n  command: "
	for text, want := range map[string]string{
		"":                                "needs servers",
		start + "x\nprots: 1":             `:6: unknown key "prots"`,
		start + "x\n  files: {../a: b}":   "must not have a directory",
		start + "x {{.Port.b}}":           `ports has no entry "b"`,
		start + "x\nversion: 2\nnew: 1":   "unsupported version 2",
		start + "x\noptions: {a: {b: c}}": ":6: option a must be",
		start + "x\noptions: {a: }":       "option a has no value",
		strings.Replace(start, "false", "true", 1) + "sleep 600\nversion: 1\nsetup: sh -c 'echo m{{.Index}}; exit 4'": "failed (exit status 4)\n  m0",
		start + "./missing":                 "cannot start a server",
		start + "sh -c 'echo oops; exit 3'": "(exit status 3)\n  oops",
	} {
		file := filepath.Join(t.TempDir(), "cluster.yaml")
		must(0, os.WriteFile(file, []byte(text), 0o600))
		c, err := cluster.Load(file)
		if err == nil {
			_, err = (&Cluster{c}).Open(t.Context(), live.Config{Nodes: 1, InitTimeout: time.Hour})
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
