package lsp

import "molly/dedalus"

// keywordDocs are the hover texts for keywords and operators.
var keywordDocs = map[string]string{
	"notin":   "`notin p(…)`: no tuple of `p` matches. A `_` in it means any value; every variable must be bound elsewhere.",
	"include": "`include \"file.ded\";` loads another file once. The path is relative to this file, or else to a file on the command line. It can also name a bundled protocol.",
	"const":   "`const K = 3;` declares a constant. `molly verify -D K=5` overrides it.",
	"stable":  "`stable p, q;`: the tuples of `p` and `q` survive a restart.",
	"may":     "`may p(\"a\")@2..6;` is an input: it holds at one of these times, or not at all. `may p(N) :- …;` can fire or not, in every round. A search tries all choices.",
	"next":    "`@next`: the head holds in the next round at the same node. Tuples expire unless such a rule persists them.",
	"async":   "`@async`: sends a message. The head holds in the next round at the node in its first column, unless the message is lost or delayed.",
	"count":   "`count<X>` is the number of different values of `X` in a group; the other columns of the head are the group. In a premise, `count<M : vote(N, M)>` can also be 0.",
	"sum":     "`sum<X>` adds up `X` over all bindings of a group; the other columns of the head are the group.",
	"min":     "`min<X>` is the least value of `X` in a group; the other columns of the head are the group. In a declaration, the column keeps its least value. `min<T, I>` is the lexicographically least pair, as two columns.",
	"max":     "`max<X>` is the greatest value of `X` in a group; the other columns of the head are the group. In a declaration, the column keeps its greatest value. `max<T, I>` is the lexicographically greatest pair, as two columns.",
	":-":      "`head :- premise, premise;`: the head holds if all premises hold. Several heads, separated by commas, can share the premises.",
	"or":      "`(p(N) or q(N), notin r(N))` holds if one of its branches does. The rule means one rule for each combination of branches, but has one input, choice or group.",
	"_":       "`_` is any value.",
	"==":      "Equality. `X == e` also binds `X` if all variables in `e` are bound.",
	"..":      "`@3..7` means times 3 to 7; `@3..` means from time 3 to the end of the run.",

	"persistent": "`persistent p, q;`: the tuples of `p` and `q` carry over to the next round. Add `stable` to keep them across restarts.",
	"key":        "`persistent p(N, K, V) key(N, K);`: a new tuple replaces the one with the same key.",
	"default":    "`persistent term(N, T) key(N) default 0;`: the value of each node that has none, also after a restart. Add `at writer` to limit it to a role.",
	"at":         "`persistent phase(W, P) key(W) default \"idle\" at writer;`: only the nodes of the role `writer` have the default.",
	"role":       "`role writer = \"w1\", \"w2\";` names a set of nodes. The premise `writer(W)` tests or enumerates them, and the fact `start(writer)@1;` holds at each. `molly verify --role writer=w1,w2,w3` resizes the role.",
	"relation":   "`relation vote(node, term, candidate);` names the columns of a relation. An argument can then be named, as in `vote(N, term: T)`, and a premise can omit columns.",
	"queue":      "`queue try, cancel;`: in each round a node handles one waiting message of these relations. The others wait in memory. A search tries all orders.",
	"observe":    "`observe term(N, S.term) :- code.state(N, S);` turns the JSON of running code into tuples, for `--spec`.",
	"after":      "`p(N) :- q(N) after 2 every 4;` fires once its premises have held for 2 rounds, and then in every 4th. One round without them resets the timer.",
	"linearizable": "`linearizable call, done as register from 0;` checks the history of `call(Client, Id, Operation, Argument…)` and `done(Client, Id, Result)`. " +
		"The object is `register`, `lock`, `counter` or custom. With `per key` the first argument is a key, and `up to 2 open` lets a client overlap two operations.",
	"transient": "`transient pending;`: from EFF on, no tuple of `pending` may hold forever. With `within 6`, none may hold for more than 6 consecutive rounds.",
	"delete":    "`delete p(N, X)@next :- …;` removes tuples of a persistent relation. An insertion in the same round wins.",
	"fault":     "`fault corrupt(N) :- …;` is like a `may` rule, but counts as a fault: it occurs before EFF, once in a run unless it says `up to N times`.",
	"synced":    "`stable persistent log synced by flush;`: a restart can undo the changes to `log` since `flush` last held at the node.",
	"part":      "`part report(P, R, _) of promise(P, R);`: in an asynchronous network, a `report` arrives exactly when the `promise` that it was sent with does.",
	"ghost":     "`ghost p;`: `p` records history for invariants. It persists, faults do not affect it, and the protocol cannot read it.",
	"choose":    "`choose<X>` is any one value of `X` in a group. A search tries all choices.",
	"times":     "`may p(\"a\")@1..9 up to 3 times;` is an input that holds at no more than 3 of these times.",
}

// The other words of a phrase share the text of its main word.
func init() {
	for word, main := range map[string]string{
		"by": "synced", "of": "part", "within": "transient", "up": "times", "to": "times", "every": "after",
	} {
		keywordDocs[word] = keywordDocs[main]
	}
}

// outcomeDocs are the hover texts for the relations that define properties.
var outcomeDocs = map[string]string{
	"pre":   "Precondition: a run violates the invariant if a tuple is in `pre` but not in `post` at EOT.",
	"post":  "Postcondition: a run violates the invariant if a tuple is in `pre` but not in `post` at EOT.",
	"never": "Safety invariant: a run violates it if `never` holds a tuple at any time.",

	"sometimes": "Reachability claim: `sometimes(\"name\") :- …;` must fire in at least one execution.",
}

// settingDocs are the hover texts for the keys of directives and expectations.
var settingDocs = map[string]string{
	"eot":             "the last time of a run",
	"eff":             "the first time at which messages are no longer lost",
	"crashes":         "maximum number of crashed nodes",
	"nodes":           "the nodes: `nodes=a,b,c`",
	dedalus.AcceptKey: "the codes of the warnings that do not withhold a pass: `accept-doubt=unread,no-match`",
	roleKey:           "the nodes of a role, instead of the declared ones: `role=writer=w1,w2,w3`",
	"delay":           "maximum message delay, in rounds",
	"loss":            "`no`: messages are not lost",
	"twice":           "`yes`: messages may be duplicated",
	"fifo":            "`yes`: each link delivers in FIFO order",
	"restarts":        "maximum number of crashed nodes that restart",
	"faults":          "maximum total number of faults",
	"lossy":           "the only links that lose messages: `lossy=a->b,b->*`",
	"crashable":       "the only nodes that may crash",
	"crash-until":     "the last time at which a node may crash",
	"pauses":          "maximum number of pauses, or any",
	"async":           "single messages can be lost, delayed without bound, reordered and duplicated before EFF; with `reliable`, each arrives exactly once, in any order",
	"pausable":        "the only nodes that may pause",
	"skew":            "maximum number of ticks that `localtime` is ahead of `now`",
}

// builtinDocs are the hover texts for built-in relations.
var builtinDocs = map[string]string{
	"localtime": "The node's own clock: the round plus an offset from 0 to `skew`.",
	"paused":    "The node is paused in this round. Only invariants should read it.",
	"crash":     "Built in. Lists every crash of the scenario at all times, even before the crash. Use it only in invariants, to exempt crashed nodes.",
	"outage":    "Built in, unless the program defines it. Lists every outage of the scenario at all times. Use it only in invariants, to exempt restarted nodes.",
	"boot":      "Built in, unless the program defines it. Holds when a node starts: at time 1 and after a restart.",
	"member":    "Built in, unless the program defines it. Lists all nodes of the run at each node that is up.",
	"now":       "Built in, unless the program defines it. Holds the current time at each node that is up.",
}
