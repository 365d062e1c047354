// Command molly-etcdraft-plant builds molly-etcdraft with a bug injected into raft, or with an older
// raft. Run it in the directory node/etcdraft.
//
//	go run ./cmd/molly-etcdraft-plant                              list the bugs
//	go run ./cmd/molly-etcdraft-plant -bug 46 -o raft-46           build with a bug
//	go run ./cmd/molly-etcdraft-plant -bug 46 -plan > 46.json      print its plan, for fuzz --plan
//	go run ./cmd/molly-etcdraft-plant -etcd v3.5.0 -o raft-3.5.0   build with the raft of etcd 3.5.0
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strings"

	"molly/node/etcdraft/plant"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintf(os.Stderr, "molly-etcdraft-plant: %v\n", err)
		os.Exit(2)
	}
}

func run(ctx context.Context) error {
	name := flag.String("bug", "", "inject this `bug` (omit to list the bugs)")
	version := flag.String("etcd", "", "use the raft package of this etcd `version` (3.3 or 3.5)")
	plan := flag.Bool("plan", false, "print the bug's fuzz plan instead of building")
	file := flag.String("o", "", "output `file`")
	flag.Parse()
	switch {
	case flag.NArg() > 0:
		return fmt.Errorf("unexpected arguments: %s", strings.Join(flag.Args(), " "))
	case *version != "" && (*name != "" || *plan):
		return errors.New("-etcd cannot be combined with -bug or -plan")
	case *name == "" && *version == "" && (*plan || *file != ""):
		return errors.New("missing -bug or -etcd")
	case *name == "" && *version == "":
		for _, b := range plant.Bugs() {
			fmt.Printf("%-10s %s (%s)\n", b.Name, b.About, strings.Join(b.Flags, " "))
		}
		return nil
	case *file == "" && !*plan:
		return errors.New("missing output file: use -o FILE")
	case *version != "":
		return plant.BuildOld(ctx, ".", *version, *file)
	}
	b, err := plant.Find(*name)
	if err != nil {
		return err
	}
	if *plan {
		e := json.NewEncoder(os.Stdout)
		e.SetIndent("", "  ")
		return e.Encode(b.Plan)
	}
	if err := plant.Build(ctx, ".", b, *file); err != nil {
		return err
	}
	fmt.Printf("%s: %s; run with %s\n", *file, b.About, strings.Join(b.Flags, " "))
	return nil
}
