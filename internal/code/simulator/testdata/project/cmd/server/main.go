// Command server fails in the way that its argument names.
package main

import (
	"log"
	"net"
	"os"
	"time"

	"example.com/lib/v2"
	"molly/sim"
)

func main() {
	mode, first := os.Args[1], os.Getenv("FIRST")
	if name, _ := os.Hostname(); name == first {
		time.Sleep(5 * time.Millisecond)
	}
	listener, _ := net.Listen("tcp", ":7")
	defer listener.Close()
	if _, err := net.Dial("tcp", first+":7"); err != nil && mode == "join" {
		log.Fatal(err)
	}
	sim.Always(lib.Correct, lib.Invariant, "a detail")
	starts, _ := os.ReadFile("/data/starts")
	os.WriteFile("/data/starts", append(starts, 1), 0o644)
	switch mode {
	case "fatal", "panic", "defect":
		writeUntilFull(mode)
	case "loop":
		time.Sleep(100 * time.Millisecond)
		log.Fatal("cannot recover")
	case "two-fatals", "two-sites":
		time.Sleep(time.Until(time.Date(2020, 1, 1, 0, 0, 20, 4e8, time.UTC)))
		crashAfterKills(mode, len(starts))
	case "deep":
		time.Sleep(time.Second)
		recurse(200)
	}
	time.Sleep(time.Hour)
}

func writeUntilFull(mode string) {
	file, err := os.Create("/data/log")
	for ; err == nil; _, err = file.Write(make([]byte, 4096)) {
		time.Sleep(100 * time.Millisecond)
	}
	switch mode {
	case "fatal":
		log.Fatal(err)
	case "panic":
		panic(err)
	}
	var failures map[error]int
	failures[err]++
}

// crashAfterKills has one bug that needs two kills, and another that needs one.
func crashAfterKills(mode string, kills int) {
	var empty []int
	switch {
	case kills > 1 && mode == "two-fatals":
		log.Fatal("bug A")
	case kills > 1:
		_ = empty[kills]
	case kills == 1 && mode == "two-fatals":
		log.Fatal("bug B")
	case kills == 1:
		_ = empty[kills]
	}
}

func recurse(depth int) {
	if depth == 0 {
		panic("at the bottom")
	}
	recurse(depth - 1)
}
