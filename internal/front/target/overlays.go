package target

import (
	"fmt"
	"strconv"
	"strings"

	"molly/node"
	"molly/node/sample/bamboo"
	"molly/node/sample/bullet"
	"molly/node/sample/chord"
	"molly/node/sample/pastry"
)

const maxOverlayNodes = 2000

// overlays returns the samples whose bugs affect only performance.
func overlays() []Sample {
	return []Sample{
		overlay("pastry", "40 nodes that join a Pastry ring", []Bug{
			{"silent-eviction", "nodes that join simultaneously find their place only through maintenance"},
		}, func(n int, bugs map[string]bool) *node.System {
			return pastry.System(pastry.Options{Nodes: n, SilentEviction: bugs["silent-eviction"]})
		}),
		overlay("bamboo", "20 nodes that join a Bamboo ring", []Bug{
			{"boundary", "the range of the leaf set is updated before a new neighbor is checked against it"},
			{"stale-neighbor", "a leaf set that became stale during a join is not corrected"},
		}, func(n int, bugs map[string]bool) *node.System {
			return bamboo.System(bamboo.Options{
				Nodes: n, Boundary: bugs["boundary"], StaleNeighbor: bugs["stale-neighbor"],
			})
		}),
		overlay("chord", "40 nodes that join a Chord ring", []Bug{
			{"silent-notify", "a rejected predecessor gets no reply"},
		}, func(n int, bugs map[string]bool) *node.System {
			return chord.System(chord.Options{Nodes: n, SilentNotify: bugs["silent-notify"]})
		}),
		overlay("bullet", "100 nodes that download a file with Bullet' and RanSub", []Bug{
			{"dropped-diff", "a full data queue drops block advertisements"},
			{"bare-reject", "a rejection suggests no other peers"},
		}, func(n int, bugs map[string]bool) *node.System {
			return bullet.System(bullet.Options{
				Nodes: n, DroppedDiff: bugs["dropped-diff"], BareReject: bugs["bare-reject"],
			})
		}),
	}
}

// overlay returns a sample whose size is set by --nodes. Without that flag, build gets 0.
func overlay(name, about string, bugs []Bug, build func(int, map[string]bool) *node.System) Sample {
	s := Sample{Name: name, About: about + ", for molly perf", Bugs: bugs, Plan: network(500), sized: true}
	s.make = func(o Options, bugs map[string]bool) (*node.System, error) {
		if o.Members != 0 {
			return nil, fmt.Errorf("--members %d: applies only to raft", o.Members)
		}
		text := strings.Join(o.Nodes, ",")
		n, _ := strconv.Atoi(text)
		if text != "" && (n < 2 || n > maxOverlayNodes) {
			return nil, fmt.Errorf("--nodes %s: must be a number between 2 and %d", text, maxOverlayNodes)
		}
		return build(n, bugs), nil
	}
	return s
}
