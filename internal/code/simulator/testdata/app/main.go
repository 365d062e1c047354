// Command app is a set that each node keeps in a file, with its client, checker and self-test.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"molly/sim"
	"molly/sim/client"
)

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}

func main() {
	_, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	switch os.Args[1] {
	case "server":
		serve(os.Args[2], os.Args[3], os.Args[4:])
	case "client":
		client.Serve(call)
	case "ready":
		must(net.Dial("tcp", os.Args[2])).Close()
	case "setup":
		conn := must(net.Dial("tcp", os.Args[2]))
		must(io.WriteString(conn, createTable))
		must(io.ReadAll(conn))
	case "check":
		check()
	}
}

const createTable = "create table\n"

func serve(address, dir string, switches []string) {
	file := must(os.OpenFile(dir+"/set", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600))
	listener := must(net.Listen("tcp", address))
	if slices.Contains(switches, "syncdir") {
		must(0, must(os.Open(dir)).Sync())
	}
	if sim.Enabled() && !slices.Contains(switches, "mute") {
		must(must(net.Dial("udp", "n0:9")).Write([]byte("hello")))
	}
	if slices.Contains(switches, "selftest") {
		selfTest()
	}
	if _, err := os.OpenFile(dir+"/lock", os.O_CREATE|os.O_EXCL, 0o600); err != nil && slices.Contains(switches, "lock") ||
		slices.Contains(switches, "deaf") {
		time.Sleep(time.Hour)
	}
	started := time.Now()
	for {
		conn := must(listener.Accept())
		value, _ := bufio.NewReader(conn).ReadString('\n')
		if value == createTable { // a second setup would be fatal
			must(os.OpenFile(dir+"/table", os.O_CREATE|os.O_EXCL, 0o600)).Close()
			value = ""
		}
		if _, err := os.Stat(dir + "/table"); err != nil && slices.Contains(switches, "table") {
			conn.Close()
			continue
		}
		if len(value) > len("null\n") {
			must(file.WriteString(value))
			if !slices.Contains(switches, "nosync") {
				must(0, file.Sync())
			}
		}
		values := strings.Fields(string(must(os.ReadFile(dir + "/set"))))
		if slices.Contains(switches, "lag") && time.Since(started) < 4*time.Second {
			values = nil
		}
		sim.Publish("size", len(values))
		skew := time.Now().Round(0).Sub(started.Round(0)) - time.Since(started)
		sim.Always(skew.Abs() < time.Millisecond || !slices.Contains(switches, "clock"), "the clock is steady", skew)
		sim.Sometimes(!slices.Contains(switches, "vacuous"), "a request is served")
		fmt.Fprint(conn, "[", strings.Join(values, ","), "]")
		conn.Close()
	}
}

func selfTest() {
	name := must(os.Hostname())
	address := must(net.LookupHost(name))[0]
	sim.Always(strings.HasPrefix(must(net.InterfaceAddrs())[1].String(), address), "own address")
	_, err := net.LookupHost("unknown.invalid")
	sim.Always(err != nil, "no other names")
	_, err = net.Dial("tcp", name+":1")
	sim.Always(errors.Is(err, syscall.ECONNREFUSED), "closed port", err)
	_, err = os.Stat("/usr")
	sim.Always(errors.Is(err, os.ErrNotExist), "no host files", err)
	sim.Always(errors.Is(os.Truncate("/data/set", 1<<50), syscall.EFBIG), "limited file size")

	socket, buffer := must(net.ListenPacket("udp", ":53")), make([]byte, 9)
	must(must(net.Dial("udp", name+":53")).Write([]byte("ping")))
	n, _, err := socket.ReadFrom(buffer)
	sim.Always(string(buffer[:n]) == "ping", "datagram", err)
	socket.SetDeadline(time.Now().Add(time.Millisecond))
	_, _, err = socket.ReadFrom(buffer)
	sim.Always(errors.Is(err, os.ErrDeadlineExceeded), "deadline", err)

	listener := must(net.Listen("tcp", ":0"))
	go func() {
		conn := must(net.Dial("tcp", listener.Addr().String()))
		must(conn.Write(make([]byte, 1<<20)))
		conn.Close()
	}()
	sim.Always(must(io.Copy(io.Discard, must(listener.Accept()))) == 1<<20, "flow control")
}

func call(r client.Request) (client.Reply, error) {
	conn, err := net.Dial("tcp", os.Args[2])
	if err != nil {
		return nil, client.ErrFailed
	}
	defer conn.Close()
	fmt.Fprintf(conn, "%s\n", string(r.Value))
	reply, err := io.ReadAll(conn)
	if len(reply) == 0 {
		return nil, errors.New("no reply")
	}
	return client.Reply{"value": json.RawMessage(reply)}, err
}

func check() {
	added := map[string][]string{}
	for decoder := json.NewDecoder(os.Stdin); decoder.More(); {
		var op struct {
			Node, Type, Outcome string
			Value, Result       json.RawMessage
			Final               bool
		}
		must(0, decoder.Decode(&op))
		if op.Type == "add" && op.Outcome == "ok" {
			added[op.Node] = append(added[op.Node], string(op.Value))
		}
		for _, value := range added[op.Node] {
			if op.Final && !strings.Contains(string(op.Result), value) {
				fmt.Println(op.Node, "has lost", value)
				os.Exit(1)
			}
		}
	}
}
