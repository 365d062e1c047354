// Package spark is a small model of Apache Spark's standalone cluster as Go actors, with a switch
// for each of three bugs on which DEMi was evaluated (Scott et al. 2016).
//
// The master M stores its workers, drivers and applications, and reloads them after a crash. W1 to
// W3 are workers. The drivers D1 and D2 run on workers; each registers its application, gets an
// executor on each worker, and assigns them tasks, near their data if possible (delay scheduling).
// Timers may fire at any time, so a live worker may be declared dead, and a registration is
// repeated if its reply is delayed.
//
// Commands: Submit starts a driver, and RunJob gives it a job.
package spark

import (
	"fmt"

	"molly/node"
	"molly/node/actor"
)

const master = "M"

var (
	workers = []string{"W1", "W2", "W3"}
	drivers = []string{"D1", "D2"}
)

// disk maps each block to the worker that stores it.
var disk = map[string]string{"a": "W1", "b": "W2", "c": "W3"}

// System returns a master, three workers and two drivers. The setup submits both drivers.
func System(bugs Bugs) *node.System {
	nodes := append([]string{master}, workers...)
	s := actor.System(actor.Config{
		Name: "spark", Nodes: append(nodes, drivers...),
		New: func(name string) actor.Actor {
			switch name[0] {
			case 'M':
				return &Master{bugs: bugs}
			case 'W':
				return &Worker{}
			}
			return &Driver{bugs: bugs}
		},
		Messages: []any{
			RegisterWorker{}, RegisteredWorker{}, MasterChanged{}, Reconnect{}, Heartbeat{},
			LaunchDriver{}, RunDriver{}, DriverExited{}, DriverFailed{}, RegisterApplication{}, RegisteredApplication{},
			LaunchExecutor{}, KillExecutor{}, RegisterExecutor{}, ExecutorLost{}, LaunchTask{}, TaskFinished{},
		},
		Commands: []any{Submit{}, RunJob{}},
		Content: func(name string) any {
			if name[0] == 'D' {
				return disk
			}
			return nil
		},
		Oracle: func() node.Oracle { return oracle{} },
		Goal:   actor.Goal("every driver has an executor", func(d *Driver) bool { return len(d.Executors) > 0 }),
		Mask:   mask,
	})
	for _, name := range drivers {
		s.Setup = append(s.Setup, actor.Command(s, master, Submit{name}))
	}
	return s
}

// mask returns a message without its counters and IDs, for matching across executions.
func mask(message any) string {
	switch m := message.(type) {
	case RegisterWorker:
		return fmt.Sprint(m.Drivers, len(m.Executors))
	case LaunchDriver:
		return m.Driver
	case DriverFailed:
		return m.Driver
	case LaunchExecutor:
		return m.Executor.Driver
	case LaunchTask:
		return string(m.Locality)
	}
	return fmt.Sprintf("%T", message)
}
