package randprog

import (
	"math/rand/v2"
	"slices"
	"strings"
)

// Messaging returns a program whose nodes exchange a few messages on a reliable asynchronous network. Its
// directive has no bounds, and it has a counter s.
func Messaging(r *rand.Rand) string {
	w := messenger{r, []string{"a", "b", "c"}[:2+r.IntN(4)/3]}
	return strings.Join(slices.Concat([]string{w.directive()}, w.protocol(), []string{w.ghost()}, w.properties()), "\n")
}

// messenger writes the programs of [Messaging].
type messenger struct {
	*rand.Rand
	nodes []string
}

func (w messenger) pick(options ...string) string { return options[w.IntN(len(options))] }

// rarely returns one of the options with the probability 1/n, and otherwise "".
func (w messenger) rarely(n int, options ...string) string {
	if w.IntN(n) > 0 {
		return ""
	}
	return w.pick(options...)
}

func (w messenger) node() string { return `"` + w.pick(w.nodes...) + `"` }
func (w messenger) bit() string  { return w.pick("0", "1") }

func (w messenger) event() string { return w.pick("m", "n") + "(N, " + w.pick("_", w.bit()) + ")" }

func (w messenger) state() string {
	return w.pick("s(N, "+w.pick("0", "1", "2")+")", "p(N, "+w.bit()+")", "notin p(N, "+w.bit()+")", "f(N)", "notin f(N)")
}

// more returns a further premise, or none.
func (w messenger) more() string {
	return w.pick("", "", "", ", "+w.state(), ", "+w.state(), ", "+w.event(), ", notin "+w.event())
}

// seen returns a premise of a property.
func (w messenger) seen(node string) string {
	return strings.ReplaceAll(w.pick("s(N, "+w.pick("1", "2")+")", "p(N, "+w.bit()+")", "g(N, "+w.bit()+")", "g(N, _)",
		"f(N)", "go(N)", "m(N, "+w.bit()+")", "n(N, "+w.bit()+")", "v(N, "+w.bit()+")"), "N", node)
}

func (w messenger) directive() string {
	return "// molly: nodes=" + strings.Join(w.nodes, ",") + " async=reliable" +
		w.pick(" crashes=0", " crashes=0", " crashes=0", " crashes=1") +
		w.pick(" pauses=any", " pauses=any", " pauses=any", " pauses=any", " pauses=1", " pauses=any pausable=a", "", "") +
		w.pick("", "", " fifo=yes", " fifo=yes", w.pick(" loss=yes", " lossy=a->b", " faults=1"))
}

// protocol returns the rules of the nodes.
func (w messenger) protocol() []string {
	return []string{
		w.pick("", "queue m, n;", "queue m, n;", "queue m, n;", "queue m; queue n;", "queue m;", "queue n;"),
		"persistent s(N, K) key(N) default 0, p;  two(*, 0)@1..;  two(*, 1)@1..;",
		w.pick("may go(N) :- member(N, N), N == "+w.node()+" up to "+w.pick("1", "2")+" times;",
			"may go(*)@1;", "may go(*)@1..;", "may go("+w.node()+")@1"+w.pick(";", "..;", ".. up to 2 times;")),
		"m(" + w.node() + ", " + w.bit() + ")@async :- go(N)" + w.rarely(2, ", "+w.state()) + ";",
		w.pick("m("+w.node()+", choose<K>)@async :- boot(N), N == "+w.node()+", two(N, K);",
			"start("+w.node()+")@1;  m("+w.node()+", K)@async :- start(N), two(N, K);",
			"start(*)@1;  n("+w.node()+", "+w.bit()+")@async :- start(N);",
			"m("+w.node()+", "+w.bit()+")@async, again(N)@next :- boot(N), N == "+w.node()+";"+
				"n("+w.node()+", "+w.bit()+")@async :- again(N);"),
		w.rarely(8, "may ") + "n(" + w.pick(w.node(), w.node(), "N") + ", K)@async :- m(N, K)" + w.more() + ";",
		"s(N, K + 1)@next :- " + w.event() + ", s(N, K), K < 2" + w.more() + ";",
		"p(N, K)" + w.pick("", "@next") + " :- " +
			w.pick("m(N, K)", "n(N, K)", "m(N, K), s(N, 1)", "s(N, K), K > 0", "two(N, K), f(N), notin m(N, K)") + ";",
		w.rarely(2, "delete p(N, "+w.bit()+")@next :- "+w.event()+w.more()+";"),
		"f(N)@next :- " + w.pick(w.event(), "go(N)", "m(N, _)") + w.more() + ";",
		w.pick("v(N, choose<K>) :- p(N, K);", "v(N, 1) :- f(N), notin "+w.event()+";", "v(N, K) :- p(N, K) after 1;",
			"v(N, K) :- member(N, N), K == count<J : "+w.pick("m", "n", "p")+"(N, J)> - 1;", "v(N, 0) :- paused(N), f(N);"),
	}
}

// ghost returns the rules of g. Those at the end of the list do not commute.
func (w messenger) ghost() string {
	source, next := w.pick("m", "n", "s", "v")+"(N, K)"+w.more(), w.pick("", "@next")
	return w.pick(
		"ghost g;  g(N, K)"+next+" :- "+source+";",
		"ghost g;  g(N, K)"+next+" :- "+source+";  delete g(N, K)@next :- g(N, K), "+w.pick("f(N)", "K == 1")+";",
		"ghost g;  g("+w.node()+", K)"+next+" :- "+source+";",
		"ghost g(N, K) key(N);  g(N, K)@next :- "+source+";",
		"ghost g(N, K) key(N) default 2;  g(N, K - 1)@next :- g(N, K), K > 0"+w.pick("", ", "+w.event())+";",
		"g(N, K) :- "+source+", notin f(_);",
		"g(N, K) :- p(N, K), f(M), M != N;",
		w.pick("ghost g;  g(N, K)"+next+" :- "+source+", "+w.seen("M")+", M != N;",
			"ghost g(N, K) key(N);  g("+w.node()+", K)@next :- "+source+";",
			"ghost g;  g("+w.node()+", K)@next :- "+source+", notin g(_, _);"),
	)
}

func (w messenger) properties() []string {
	violation := func() string {
		return w.seen("N") + w.pick(", "+w.seen("M")+", M != N", ", "+w.seen("M")+", M != N", ", "+w.seen("N"),
			", notin "+w.seen("N"), ", notin "+w.seen("_"), ", "+w.seen("M")+", notin "+w.seen("M"))
	}
	timing := w.rarely(4, ", now(N, T), T > 2", ", now(N, 3)", ", late(N)", ", p(N, _)@3", ", crash(N, _, _)")
	return []string{
		`never("x", N) :- ` + violation() + timing + ";",
		"late(" + w.pick("*", w.node()) + ")@3..;",
		w.rarely(10, `note(N)@async, expects(N)@next :- boot(N);  never("z", N) :- expects(N), notin note(N), notin paused(N);`),
		w.rarely(3, `sometimes("y") :- `+violation()+";"),
		w.rarely(8, "linearizable call, done as register from 0;  call(N, 1, \"write\", 1) :- go(N), N == \"a\";"+
			"call(N, 1, \"read\", 0) :- go(N), N == \"b\";  persistent asked;  asked(N)@next :- call(N, _, _, _);"+
			"done(N, 1, K), delete asked(N)@next :- asked(N), s(N, K)"+w.rarely(2, ", "+w.event())+";"),
	}
}
