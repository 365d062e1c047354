package target

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/explore/fuzz"
	"molly/internal/front/command"
	"molly/node"
	"molly/node/actor"
	"molly/node/sample/lock"
	"molly/node/sample/pingpong"
	"molly/node/sample/primarybackup"
	"molly/node/sample/raft"
	"molly/node/sample/randtree"
	"molly/node/sample/spark"
)

// Sample is a built-in target.
type Sample struct {
	Name, About string
	Bugs        []Bug
	Commands    []string // the command types that its nodes accept
	Plan        fuzz.Plan
	sized       bool // accepts --nodes
	make        func(o Options, bugs map[string]bool) (*node.System, error)
}

// Bug is a bug that can be enabled in a sample.
type Bug struct{ Name, About string }

// Samples returns the built-in targets.
func Samples() []Sample {
	return append([]Sample{
		{
			Name: "pingpong", About: "two nodes that send a ping and a pong",
			Plan: network(500),
			make: func(Options, map[string]bool) (*node.System, error) { return pingpong.System(), nil },
		},
		{
			Name: "lock", About: "a lock server and its clients",
			Bugs: []Bug{{"any-unlock", "the server accepts a stale Unlock"}},
			Plan: crashes(network(500), 0.005),
			make: func(_ Options, bugs map[string]bool) (*node.System, error) {
				s := lock.System(lock.Options{AnyUnlock: bugs["any-unlock"]})
				s.Goal = actor.Goal("every client has held the lock", func(c *lock.Client) bool { return c.Seen > 0 })
				return s, nil
			},
		},
		{
			Name: "primarybackup", About: "a register with a primary, a backup and a view server",
			Bugs: describeBugs(primarybackup.Names),
			Plan: crashes(network(1500), 0.0005),
			make: func(_ Options, bugs map[string]bool) (*node.System, error) {
				return primarybackup.System(enableBugs(primarybackup.Names, bugs)), nil
			},
		},
		{
			Name: "randtree", About: "peers that form a tree and agree on its root",
			Bugs: []Bug{{"race", "an incoming join request cancels the peer's own join"}},
			Plan: network(500),
			make: func(_ Options, bugs map[string]bool) (*node.System, error) {
				return randtree.System(randtree.Options{Race: bugs["race"]}), nil
			},
		},
		{
			Name: "raft", About: "Raft with membership changes",
			Bugs: describeBugs(raft.Names), Commands: []string{"Request", "AddServer", "RemoveServer"}, Plan: raft.Plan(), make: newRaft,
			sized: true,
		},
		{
			Name: "spark", About: "a model of a standalone Apache Spark cluster",
			Bugs: describeBugs(spark.Names), Commands: []string{"Submit", "RunJob"}, Plan: spark.Plan(),
			make: func(_ Options, bugs map[string]bool) (*node.System, error) {
				return spark.System(enableBugs(spark.Names, bugs)), nil
			},
		},
	}, overlays()...)
}

// network returns a plan with message loss, duplication and partitions, but no crashes.
func network(events int) fuzz.Plan {
	return fuzz.Plan{Events: events, Timer: 0.1, Drop: 0.02, Duplicate: 0.03, Partition: 0.002, Reunite: 0.05}
}

// crashes adds crashes that preserve stable storage to a plan.
func crashes(p fuzz.Plan, weight float64) fuzz.Plan {
	p.Crash, p.Restart = weight, 0.1
	return p
}

func sampleNames() (names []string) {
	for _, s := range Samples() {
		names = append(names, s.Name)
	}
	return names
}

// sample finds a sample by its name.
func sample(name string) (Sample, bool) {
	list := Samples()
	i := slices.IndexFunc(list, func(s Sample) bool { return s.Name == name })
	if i < 0 {
		return Sample{}, false
	}
	return list[i], true
}

// open builds the sample with the selected bugs and size.
func (s Sample) open(o Options) (*command.Target, error) {
	bugs := map[string]bool{}
	for _, name := range o.Bugs {
		if !slices.ContainsFunc(s.Bugs, func(b Bug) bool { return b.Name == name }) {
			var known []string
			for _, b := range s.Bugs {
				known = append(known, fmt.Sprintf("%s (%s)", b.Name, b.About))
			}
			if len(known) == 0 {
				known = []string{"none"}
			}
			return nil, fmt.Errorf("--bug %s: unknown bug; available: %s", name, strings.Join(known, ", "))
		}
		bugs[name] = true
	}
	if !s.sized && (len(o.Nodes) > 0 || o.Members > 0) {
		return nil, fmt.Errorf("%s has a fixed set of nodes: remove --nodes and --members", s.Name)
	}
	system, err := s.make(o, bugs)
	if err != nil {
		return nil, err
	}
	return &command.Target{System: system, Commands: s.Commands, Plan: s.Plan, Close: func() {}}, nil
}

// bugSwitch is the underlying type of each sample's Bug. It describes a field of the struct B.
type bugSwitch[B any] = struct {
	Name, About string
	On          func(*B) *bool
}

func describeBugs[B any, S ~bugSwitch[B]](switches []S) (list []Bug) {
	for _, s := range switches {
		list = append(list, Bug{bugSwitch[B](s).Name, bugSwitch[B](s).About})
	}
	return list
}

func enableBugs[B any, S ~bugSwitch[B]](switches []S, enabled map[string]bool) (bugs B) {
	for _, s := range switches {
		s := bugSwitch[B](s)
		*s.On(&bugs) = enabled[s.Name]
	}
	return bugs
}

// maxNodes bounds the size of the raft sample.
const maxNodes = 100

func newRaft(o Options, bugs map[string]bool) (*node.System, error) {
	r := raft.Options{Nodes: max(1, len(o.Nodes)), Members: o.Members}
	if len(o.Nodes) == 0 {
		r.Nodes = 3
	} else if n, err := strconv.Atoi(o.Nodes[0]); err == nil && len(o.Nodes) == 1 {
		r.Nodes = n
		if n < 1 || n > maxNodes {
			return nil, fmt.Errorf("--nodes %d: must be between 1 and %d", n, maxNodes)
		}
	}
	if r.Members < 0 || r.Members > r.Nodes {
		return nil, fmt.Errorf("--members %d: must be between 0 and the number of nodes, %d", r.Members, r.Nodes)
	}
	r.Bugs = enableBugs(raft.Names, bugs)
	return raft.System(r), nil
}
