// Package sugar tests declarations, choose, tuple comparisons, repeated inputs and named properties
// on random programs. Its interpreter implements these forms directly, without Molly's parser,
// desugaring or evaluators.
package sugar

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Every relation has the columns node, key and value. Keys and values are 0 to 3.
type tuple [3]int

var nodes = []string{"a", "b"}

// Relations below view belong to the protocol. A deductive rule reads lower relations.
const (
	view      = 4 // an observer relation
	history   = 5 // a ghost relation
	relations = 6
)

type relation struct {
	persistent, stable bool
	key                int // the number of leading key columns; 0 if there is no key
}

// term is one of the variables A, B, C and D, or a function of one.
type term struct{ variable, form int }

var forms = []string{"%c", "(%c + 1) %% 4", "2 / %c"}

func (t term) String() string { return fmt.Sprintf(forms[t.form], 'A'+t.variable) }

type comparison struct {
	left, right []term
	op          string
}

// rule has the premises first(N, A, B) and second(N, C, D). An observer reads second(M, C, D).
type rule struct {
	head, first, second int
	negated             int // notin negated(N, A, _), unless it is negative
	boot                bool
	timing              string
	args                [2]term
	aggregates          [3]string
	comparisons         []comparison
}

type fact struct {
	relation int
	tuple
	from, until int
	most        int // how often an input may occur; 0 for a fact
}

// property is about a tuple with a value in a relation.
type property struct {
	kind            string
	relation, value int
}

type program struct {
	relations  [relations]relation
	facts      []fact
	rules      []rule
	properties []property
}

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

func generate(r *rand.Rand, eot int) *program {
	p := &program{}
	add := func(relation, from, until, most int) {
		p.facts = append(p.facts, fact{relation, tuple{pick(r, 0, 0, 1), r.IntN(2), r.IntN(3)}, from, until, most})
	}
	for range 3 {
		from := 1 + r.IntN(2)
		add(0, from, from+r.IntN(2), 0)
	}
	if r.IntN(3) == 0 {
		add(0, 1, 3, pick(r, 1, 2, 2, 3))
	}
	for id := 1; id < relations; id++ {
		d := &p.relations[id]
		d.persistent, d.stable = id == history || id < view && r.IntN(3) > 0, id < view && r.IntN(3) == 0
		if d.persistent {
			d.key = r.IntN(3)
		}
		if at := 1 + r.IntN(eot); id != view && r.IntN(2) == 0 && (at == 1 || !d.stable) {
			add(id, at, at, 0)
		}
		for range pick(r, 1, 1, 2) {
			p.rules = append(p.rules, generateRule(r, id, *d))
		}
	}
	for _, kind := range []string{"never", "never", "sometimes"} {
		p.properties = append(p.properties, property{kind, 1 + r.IntN(history), r.IntN(4)})
	}
	return p
}

func generateRule(r *rand.Rand, head int, d relation) rule {
	u := rule{head: head, negated: -1, boot: head < view && r.IntN(10) == 0}
	switch {
	case head == view:
	case d.stable && d.key > 0:
		u.timing = "@next"
	case d.key > 0 || head == history:
		u.timing = pick(r, "", "@next")
	default:
		u.timing = pick(r, "", "@next", "@async")
	}
	readable := head
	if u.timing != "" {
		readable = max(view, head+1)
	}
	u.first = r.IntN(head)
	u.second = pick(r, u.first, r.IntN(readable))
	if r.IntN(5) == 0 {
		u.negated = r.IntN(readable)
	}
	operand := func() term { return term{r.IntN(4), pick(r, 0, 0, 0, 0, 0, 0, 0, 1, 1, 2)} }
	for range pick(r, 0, 0, 0, 1, 1, 2) {
		c := comparison{op: pick(r, "<", "<=", ">", ">=", "!=", "==")}
		for range 2 + r.IntN(2) {
			c.left, c.right = append(c.left, operand()), append(c.right, operand())
		}
		u.comparisons = append(u.comparisons, c)
	}
	u.args = [2]term{operand(), operand()}
	switch n := r.IntN(6); {
	case n < 2 && head < view:
		u.aggregates = [3]string{"", pick(r, "", "choose"), "choose"}
		if u.timing == "@async" {
			u.aggregates[0] = pick(r, "", "choose")
		}
	case n == 2 && u.timing != "@async":
		u.aggregates[2] = pick(r, "min", "max", "count")
	}
	for i := range u.args {
		if u.aggregates[i+1] != "" {
			u.args[i].form = 0
		}
	}
	return u
}

func (p *program) String() string {
	var b strings.Builder
	for id, d := range p.relations {
		key := []string{"", "(N, K, V) key(N)", "(N, K, V) key(N, K)"}[d.key]
		if d.stable {
			b.WriteString("stable ")
		}
		switch {
		case id == history:
			fmt.Fprintf(&b, "ghost r%d%s;\n", id, key)
		case d.persistent:
			fmt.Fprintf(&b, "persistent r%d%s;\n", id, key)
		case d.stable:
			fmt.Fprintf(&b, "r%d;\n", id)
		}
		if id < view {
			fmt.Fprintf(&b, "used(N)@next :- r%d(N, _, _);\n", id) // or it would be an observer relation
		}
	}
	for _, f := range p.facts {
		text := fmt.Sprintf("r%d(%q, %d, %d)@%d..%d", f.relation, nodes[f.tuple[0]], f.tuple[1], f.tuple[2], f.from, f.until)
		if f.most > 0 {
			text = fmt.Sprintf("may %s up to %d times", text, f.most)
		}
		b.WriteString(text + ";\n")
	}
	for _, u := range p.rules {
		b.WriteString(u.String())
	}
	for i, q := range p.properties {
		fmt.Fprintf(&b, "%s(\"p%d\", N) :- r%d(N, _, %d);\n", q.kind, i, q.relation, q.value)
	}
	return b.String()
}

func (u rule) String() string {
	head, other := []string{"N", u.args[0].String(), u.args[1].String()}, "N"
	if u.head >= view {
		other = "M"
	}
	body := fmt.Sprintf("r%d(N, A, B), r%d(%s, C, D)", u.first, u.second, other)
	if u.timing == "@async" || u.head >= view {
		head[0] = "To"
		body += ", member(" + other + ", To)"
	}
	if u.aggregates[2] == "count" {
		body += ", " + head[2] + " < 3" // so that the result fits into a tuple
	}
	if u.boot {
		body += ", boot(N)"
	}
	if u.negated >= 0 {
		body += fmt.Sprintf(", notin r%d(N, A, _)", u.negated)
	}
	list := func(terms []term) (text string) {
		for _, t := range terms {
			text += ", " + t.String()
		}
		return text[2:]
	}
	for _, c := range u.comparisons {
		body += fmt.Sprintf(", (%s) %s (%s)", list(c.left), c.op, list(c.right))
	}
	for i, a := range u.aggregates {
		if a != "" {
			head[i] = a + "<" + head[i] + ">"
		}
	}
	return fmt.Sprintf("r%d(%s)%s :- %s;\n", u.head, strings.Join(head, ", "), u.timing, body)
}
