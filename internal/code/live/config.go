package live

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"molly/internal/base/lazy"
	"molly/internal/base/nearest"
	"molly/internal/code/live/check"
	"molly/internal/code/live/option"
	"molly/internal/code/live/workload"
)

// Config describes the system under test. With a list of inputs, it determines a run.
type Config struct {
	Command []string `json:"command,omitempty"` // the program and its arguments
	Cluster string   `json:"cluster,omitempty"` // or a cluster file
	Args    string   `json:"args,omitempty"`    // for its templates, quoted as for a shell

	// Simulate runs modules from molly build, with sockets and disks.
	Simulate   bool     `json:"simulate,omitempty"`
	StrictDisk bool     `json:"strict_disk,omitempty"`
	Never      []string `json:"never,omitempty"` // conditions on the published state
	// Revision selects the simulator's model, so that the traces of earlier releases replay exactly.
	Revision int `json:"revision,omitempty"`

	Workload    string   `json:"workload"`
	Consistency string   `json:"consistency"`      // models, separated by commas
	NoCAS       bool     `json:"no_cas,omitempty"` // lin-kv only reads and writes
	Topology    string   `json:"topology"`
	Nodes       int      `json:"nodes"`
	NodeNames   []string `json:"node_names,omitempty"` // by default n0, n1, …
	Clients     int      `json:"clients"`
	Seed        uint64   `json:"seed,string"`
	Isolate     []int    `json:"isolate,omitempty"` // OpenFlow hosts that must not reach each other

	Latency        time.Duration `json:"latency"`
	LatencyDist    string        `json:"latency_dist"`
	InitTimeout    time.Duration `json:"init_timeout"`
	RequestTimeout time.Duration `json:"request_timeout"`
	Settle         time.Duration `json:"settle"` // for convergence after the faults end
	MaxMessages    int           `json:"max_messages"`

	// Linger repeats the final reads after all of Settle. Plain WebAssembly runs always do.
	Linger bool `json:"linger,omitempty"`
	// Quiet waits for all of Settle before the first final read, as Maelstrom does. The first reads of
	// a set or counter then decide.
	Quiet bool `json:"quiet,omitempty"`
	// Stalls makes a Stall a violation. A search sets it once the control run has passed.
	Stalls bool `json:"stalls,omitempty"`
	// Patience, if it exceeds Settle, is the time for operations to succeed again after the faults.
	Patience time.Duration `json:"patience,omitempty"`
	// Idle is the duration of a run without planned operations.
	Idle time.Duration `json:"idle,omitempty"`
	// Serving is the number of nodes that must answer the final reads, because as many do without faults.
	Serving int `json:"serving,omitempty"`
	// Availability is the fraction of the operations that must succeed.
	Availability float64 `json:"availability,omitempty"`
	// Maelstrom keeps the verdict of Maelstrom's checker for a lost commit.
	Maelstrom bool `json:"maelstrom,omitempty"`
	// Accept has the kinds of findings that are counted instead of reported.
	Accept []string `json:"accept,omitempty"`

	Epsilon   time.Duration `json:"epsilon"`              // how long a replay waits for a late event
	LogEvents []string      `json:"log_events,omitempty"` // patterns of log lines to record
	Unmask    []string      `json:"unmask,omitempty"`     // body fields that a replay compares

	// OnReady, if set, is called when the nodes are initialized.
	OnReady func() `json:"-"`
	// Tap observes one run. Its trace does not keep it.
	Tap Tap `json:"-"`
}

// Revision is the latest Config.Revision. Revision 1 has ext4's journal and short writes, reads
// a key again after an anomaly, and limits busy loops that poll the clock. In revision 2, the
// description of a lost write names only values of the workload.
const Revision = 2

// Tap receives the logs and messages of a run. Each field may be nil.
type Tap struct {
	Stderr         func(node int) io.Writer // called at each start of a node
	Sent, Received func(line []byte)
}

// Active reports whether anything observes the run.
func (t Tap) Active() bool { return t.Stderr != nil || t.Sent != nil || t.Received != nil }

// LogWriter returns the destination of a node's standard error: emit gets the lines that may be
// events, and the tap gets everything.
func (c Config) LogWriter(node int, emit func(Output)) io.Writer {
	var writers []io.Writer
	if c.Tap.Stderr != nil {
		writers = append(writers, c.Tap.Stderr(node))
	}
	if len(c.LogEvents) > 0 {
		writers = append(writers, &Lines{Node: node, Kind: Stderr, Emit: emit})
	}
	return io.MultiWriter(writers...)
}

// Defaults returns a configuration without a program or workload.
func Defaults() Config {
	return Config{
		Consistency: "strict-serializable", Topology: "grid", Nodes: 5, Clients: 10, Seed: 1,
		LatencyDist: "constant", InitTimeout: 10 * time.Second, RequestTimeout: 5 * time.Second,
		Settle: 10 * time.Second, MaxMessages: 1_000_000, Epsilon: 200 * time.Millisecond,
	}
}

// LatencyDists lists the distributions of message latency.
var LatencyDists = []string{"constant", "uniform", "exponential"}

// Exact reports whether runs are deterministic and use virtual time.
func (c Config) Exact() bool {
	return c.Simulate || (len(c.Command) > 0 && strings.HasSuffix(c.Command[0], ".wasm"))
}

// OpenFlow reports whether n0 is a controller and the other nodes are its switches.
func (c Config) OpenFlow() bool { return c.Workload == workload.OpenFlow }

// Processes reports whether the nodes are native programs that speak Maelstrom's protocol.
func (c Config) Processes() bool { return c.Cluster == "" && !c.Exact() && !c.OpenFlow() }

// Models returns the consistency models for transactions.
func (c Config) Models() []string { return strings.Split(c.Consistency, ",") }

// Name returns the default name of a node.
func Name(node int) string { return "n" + strconv.Itoa(node) }

// Name returns the name of a node.
func (c Config) Name(node int) string {
	if c.NodeNames != nil {
		return c.NodeNames[node]
	}
	return Name(node)
}

// Names returns the names of all nodes.
func (c Config) Names() []string {
	names := make([]string, c.Nodes)
	for i := range names {
		names[i] = c.Name(i)
	}
	return names
}

// Validate reports the first invalid setting by the name of its flag.
func (c Config) Validate() error {
	switch {
	case (len(c.Command) == 0) == (c.Cluster == ""):
		return errors.New("name the system under test with either --bin or --cluster")
	case c.Workload == "":
		return option.Errorf("workload", " is required: %s", strings.Join(workload.Names(), ", "))
	case c.Nodes < 1 || c.Nodes > 200:
		return option.Errorf("nodes", " %d: must be between 1 and 200", c.Nodes)
	case c.Clients < 1 || c.Clients > 10_000:
		return option.Errorf("concurrency", " %d: must be between 1 and 10000", c.Clients)
	case c.OpenFlow() && (c.Nodes < 3 || c.Cluster != "" || c.Exact()):
		return option.Errorf("workload", " openflow needs a native --bin and at least --nodes 3")
	case len(c.Isolate) > 0 && (!c.OpenFlow() || len(c.Isolate) < 2 ||
		slices.Min(c.Isolate) < 1 || slices.Max(c.Isolate) >= c.Nodes):
		return option.Errorf("isolate", " needs --workload openflow and two or more hosts from 1 to %d", c.Nodes-1)
	case c.NoCAS && c.Workload != "lin-kv":
		return option.Errorf("no-cas", " applies only to the workload lin-kv")
	case c.MaxMessages < 1:
		return option.Errorf("max-messages", " %d: must be positive", c.MaxMessages)
	case !(c.Availability >= 0 && c.Availability <= 1):
		return option.Errorf("availability", " %v: must be total or between 0 and 1", c.Availability)
	case c.Revision > Revision:
		return fmt.Errorf("revision %d of the simulator needs a later release of Molly", c.Revision)
	case c.Latency < 0:
		return option.Errorf("latency", " %v: must not be negative", c.Latency)
	}
	for _, pattern := range c.LogEvents {
		if _, err := regexp.Compile(pattern); err != nil {
			problem := strings.TrimPrefix(err.Error(), "error parsing regexp: ")
			return option.Errorf("log-event", ": invalid pattern: %s", problem)
		}
	}
	workloads := workload.Names()
	if c.Cluster != "" {
		workloads = append(workloads, workload.Custom)
	}
	return cmp.Or(
		option.OneOf("workload", c.Workload, workloads),
		c.validateModels(), c.validateNames(), c.validateAccepted(),
		option.OneOf("topology", c.Topology, workload.Topologies),
		option.OneOf("latency-dist", c.LatencyDist, LatencyDists),
		positive("init-timeout", c.InitTimeout), positive("request-timeout", c.RequestTimeout),
		positive("settle", c.Settle), positive("epsilon", c.Epsilon),
	)
}

func (c Config) validateModels() error {
	for _, name := range c.Models() {
		if !slices.Contains(check.Models(), name) {
			return option.Errorf("consistency-models", " %s, or another name that Elle has%s",
				option.Unlisted(name, check.Isolations), nearest.Hint(name, check.Models()))
		}
	}
	return nil
}

// Node names become file names, and must differ from those of clients.
var (
	nodeName     = lazy.Regexp(`^\w[\w.-]{0,63}$`)
	reservedName = lazy.Regexp(`^(c\d+|nemesis)$`)
)

func (c Config) validateNames() error {
	if c.NodeNames != nil && (len(c.NodeNames) != c.Nodes || c.OpenFlow()) {
		return option.Errorf("nodes", ": each node needs a name, and --workload openflow takes none")
	}
	for i, name := range c.NodeNames {
		switch {
		case !nodeName().MatchString(name):
			return option.Errorf("nodes", ": invalid name %q: use letters, digits, '_', '.' and '-'", name)
		case reservedName().MatchString(name) || slices.Contains(Services, name):
			return option.Errorf("nodes", ": the name %s is reserved for a client or service", name)
		case slices.Contains(c.NodeNames[:i], name):
			return option.Errorf("nodes", ": %s is listed twice", name)
		}
	}
	return nil
}

func positive(flag string, d time.Duration) error {
	if d <= 0 {
		return option.Errorf(flag, " %v: must be positive", d)
	}
	return nil
}

// SimulatesServers reports whether the nodes are the servers of a cluster file on a simulated network.
func (c Config) SimulatesServers() bool { return c.Simulate && c.Cluster != "" }
