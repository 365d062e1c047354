package randprog

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// A variant is one way to write a part of a program or of its failure model.
type variant struct{ name, text string }

// The variants of a program that counts in term, and sends its count in vote. K stands for a duration,
// and mark records that a rule has fired. The last column of vote is no counter, and exceeds every cap.
var (
	storageVariants = []variant{
		{"key", `persistent term(N, T) key(N) default 0;`},
		{"stable", `stable persistent term(N, T) key(N) default 0;`},
		{"synced", `stable persistent term(N, T) key(N) default 0 synced by flush; may flush("a")@1..;`},
		{"max", `persistent term(N, max<T>) default 0; term(N, 1) :- poke(N);`},
		{"min", `persistent term(N, min<T>) default 0; term(N, 0) :- poke(N);`},
		{"overwritten", `persistent term(N, T) key(N) default 0; term(N, 0) :- poke(N);`},
	}
	writerVariants = []variant{
		{"after", `term(N, T + 1)@next, mark(N, 1)@next :- term(N, T), member(N, "a") after K;`},
		{"every", `term(N, T)@next, mark(N, 1)@next :- term(N, T), notin poke(N) after K every K;
			term(N, T + 1)@next :- term(N, T), mark(N, 1), poke(N);`},
		{"variable timer", `term(N, T + 1)@next, mark(N, 1)@next :- term(N, T), D == K after D;`},
		{"may", `may term("a", T + 5)@next, mark("a", 1)@next :- term("a", T);`},
		{"may with timer", `may term(N, T + 1)@next, mark(N, 1)@next :- term(N, T), due(N);
			due(N) :- term(N, _) after K;`},
	}
	senderVariants = []variant{
		{"no messages", ``},
		{"may send", `may vote("b", T + 1, 99)@async :- term("a", T) up to 1 times;`},
		{"timed send", `vote("b", T + 1, 99)@async, mark("a", 2)@next :- term("a", T) after K;`},
		{"queue", `queue vote; vote("b", T + 1, 99)@async :- term("a", T) after K;`},
		{"part", `part vote(M, _, _) of envelope(M, _);
			envelope("b", 50)@async, vote("b", T + 1, 99)@async :- boot("a"), term("a", T);`},
	}
	networkVariants = []variant{
		{"loss", ""},
		{"delay", "delay=2 loss=no"},
		{"async", "async=yes"},
		{"reliable", "async=reliable"},
		{"fifo", "async=reliable fifo=yes"},
	}
	nodeFaultVariants = []variant{
		{"no node faults", ""},
		{"restarts", "crashes=1 restarts=1"},
		{"pauses", "pauses=1"},
	}
	capDimensions = [][]variant{
		storageVariants, writerVariants, senderVariants, networkVariants, nodeFaultVariants,
	}
)

// voteHandler closes the cycle that makes vote a counter.
const voteHandler = `mark(N, 3)@next :- vote(N, _, _);
	reply("a", T)@async :- vote("b", T, _);
	term(N, T)@next :- reply(N, T), term(N, U), T > U;`

// CappedProgram is a random program without an invariant, and its failure model.
type CappedProgram struct {
	Source, Settings string
	Features         []string // one of each list of [CappedFeatures]
}

// The seeds of one block form an orthogonal array, so their programs have every pair of variants. That
// needs a prime of at least the number of dimensions, and of the variants in each.
const (
	arrayOrder = 7
	// CappedBlock is the number of seeds in a block.
	CappedBlock = arrayOrder * arrayOrder
)

// Capped returns a program whose counter term is written by timers, queues and may rules.
func Capped(seed int) CappedProgram {
	var c CappedProgram
	var texts []string
	r := rand.New(rand.NewPCG(21, uint64(seed)))
	block := rand.New(rand.NewPCG(22, uint64(seed/CappedBlock)))
	for i, variants := range capDimensions {
		level := (seed + i*(seed/arrayOrder)) % arrayOrder
		v := variants[block.Perm(arrayOrder)[level]%len(variants)]
		c.Features = append(c.Features, v.name)
		texts = append(texts, strings.ReplaceAll(v.text, "K", fmt.Sprint(2+r.IntN(3))))
	}
	rules, faults := texts[:3], texts[3:]
	c.Source = `persistent mark; may poke("a")@2..;` + "\n" + strings.Join(rules, "\n") + "\n"
	if strings.Contains(c.Source, "vote") {
		c.Source += voteHandler + "\n"
	}
	c.Settings = "nodes=a,b " + strings.Join(faults, " ")
	return c
}

// CappedFeatures lists the names of the variants of each part of a [CappedProgram].
func CappedFeatures() (parts [][]string) {
	for _, variants := range capDimensions {
		var names []string
		for _, v := range variants {
			names = append(names, v.name)
		}
		parts = append(parts, names)
	}
	return parts
}
