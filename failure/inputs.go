package failure

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
)

// Choice is an optional input of a program: a tuple that may occur at some of the given times.
type Choice struct {
	Tuple string // such as `bcast("a", "x")`
	Times []int  // sorted
	// Repeats is the number of occurrences allowed after the first.
	Repeats int
	// Fault is set if this input is a declared fault. It is the fault with its time set to 0.
	Fault Fault
	// Budget names a limit shared by several declared faults: together they may occur at most Repeats+1
	// times.
	Budget string
}

// Unlimited is the value of Repeats for an input that may occur at all of its times.
const Unlimited = 1 << 30

// MaxOccurrences is the largest finite limit on how often an input may occur.
const MaxOccurrences = 100

// The verbs in the names of the inputs that resolve a choose rule and a queue.
const (
	chooses = " chooses "
	handles = " handles "
)

// ChoiceName names the input by which a node takes an option of a choose rule.
func ChoiceName(node, tuple string) string { return quoted(node) + chooses + tuple }

// HandlingName names the input by which a node takes a message from a queue.
func HandlingName(node, tuple string) string { return quoted(node) + handles + tuple }

// IsChoice reports whether f is an input that resolves a choose rule or a queue.
func (f Fault) IsChoice() bool { return f.ChoiceVerb() != "" }

// ChoiceVerb returns "chooses" or "handles" for a choice, and "" for any other fault or input.
func (f Fault) ChoiceVerb() string {
	node, _ := strconv.QuotedPrefix(f.Node)
	before, _, _ := strings.Cut(f.Node[len(node):], "(")
	for _, verb := range []string{chooses, handles} {
		if f.Kind == Input && strings.Contains(before, verb) {
			return strings.TrimSpace(verb)
		}
	}
	return ""
}

// Subsets counts the ways to pick at most k of n times.
func Subsets(n, k int) *big.Int {
	sum := new(big.Int)
	for i := range min(n, k) + 1 {
		sum.Add(sum, new(big.Int).Binomial(int64(n), int64(i)))
	}
	return sum
}

// Inputs lists the optional inputs and declared faults of a program. It is immutable. A nil *Inputs
// is empty.
type Inputs struct {
	list     []Choice
	declared map[Fault]int  // maps each declared fault, at time 0, to its index in list
	budgets  map[string]int // the index of the first choice with each Budget
	unlisted *Inputs        // see [Inputs.WithUnlisted]
}

// NewInputs returns the inputs in a list, or nil if the list is empty.
func NewInputs(list []Choice) *Inputs {
	if len(list) == 0 {
		return nil
	}
	in := &Inputs{list: slices.Clone(list), declared: map[Fault]int{}, budgets: map[string]int{}}
	for i, c := range slices.Backward(list) {
		if c.Fault.Kind.IsDeclared() {
			in.declared[c.Fault], in.budgets[c.Budget] = i, i
		}
	}
	return in
}

// List returns the inputs. The caller must not change them.
func (in *Inputs) List() []Choice {
	if in == nil {
		return nil
	}
	return in.list
}

// HasOptional reports whether there is an input that is not a fault.
func (in *Inputs) HasOptional() bool { return in != nil && len(in.declared) < len(in.list) }

// At returns the occurrence of List()[i] at a time.
func (in *Inputs) At(i, time int) Fault { return in.list[i].At(i, time) }

// At returns the occurrence at a time of a choice that has index i in its list.
func (c Choice) At(i, time int) Fault {
	if c.Fault.Kind.IsDeclared() {
		return c.Fault.At(time)
	}
	return Choose(c.Tuple, i+1, time)
}

// Index returns the index in List of the input that f is an occurrence of, or -1. It ignores
// whether the input can occur at that time.
func (in *Inputs) Index(f Fault) int {
	if in == nil {
		return -1
	}
	if f.Kind == Input && f.D >= 1 && f.D <= len(in.list) && in.At(f.D-1, f.Time) == f {
		return f.D - 1
	}
	if i, ok := in.declared[f.At(0)]; ok {
		return i
	}
	return -1
}

// Budget returns the limit that f counts toward: a scenario has at most limit occurrences with the
// same id. The id is an index in List.
func (in *Inputs) Budget(f Fault) (id, limit int) {
	id = f.D - 1
	if f.Kind.IsDeclared() {
		id = in.budgets[in.list[in.Index(f)].Budget]
	}
	return id, in.list[id].Repeats + 1
}

// Most returns the maximum number of occurrences of the input of f.
func (in *Inputs) Most(f Fault) int {
	_, limit := in.Budget(f)
	return limit
}

// Group is a cardinality limit: a scenario contains at most Max of the Faults.
type Group struct {
	Faults []Fault // sorted by time
	Max    int     // from 1 to len(Faults)
}

// Groups partitions the admissible inputs and declared faults by the limit that they count toward.
// The groups are independent, except that MaxFaults limits their total.
func (s Spec) Groups() (groups []Group) {
	for _, list := range s.Inputs.Until(s.EOT) {
		groups = append(groups, Group{list, min(len(list), s.Inputs.Most(list[0]))})
	}
	for k := range AllKinds() {
		for _, g := range s.declaredGroups(k) {
			if g.Max < len(g.Faults) {
				groups = append(groups, g)
				continue
			}
			for single := range slices.Chunk(g.Faults, 1) {
				groups = append(groups, Group{single, 1})
			}
		}
	}
	return groups
}

// declaredGroups groups the admissible faults of a kind by the limit that they count toward.
func (s Spec) declaredGroups(k Kind) (groups []Group) {
	if !k.IsDeclared() {
		return nil
	}
	index := map[string]int{}
	for _, c := range s.Inputs.List() {
		if c.Fault.Kind != k {
			continue
		}
		for _, t := range s.admissibleTimes(c) {
			if _, known := index[c.Budget]; !known {
				index[c.Budget], groups = len(groups), append(groups, Group{})
			}
			g := &groups[index[c.Budget]]
			g.Faults, g.Max = append(g.Faults, c.Fault.At(t)), min(len(g.Faults), c.Repeats)+1
		}
	}
	for _, g := range groups {
		slices.SortFunc(g.Faults, Fault.Compare)
	}
	return groups
}

// admissibleTimes returns the times at which the failure model allows a declared fault.
func (s Spec) admissibleTimes(c Choice) []int {
	if n := len(c.Times); n > 0 && c.Fault.Kind == Hold && s.InBounds(c.Fault.At(c.Times[n-1])) {
		return c.Times // if the last sending arrives by EFF, so do the earlier ones
	}
	return slices.DeleteFunc(slices.Clone(c.Times), func(t int) bool {
		return t >= max(s.EFF, 2) || !s.InBounds(c.Fault.At(t))
	})
}

// AllowsDeclared reports whether a declared fault, pause, clock fault or lost write is admissible.
func (s Spec) AllowsDeclared() bool {
	return s.HasUnlistedFaults() || slices.ContainsFunc(s.Inputs.List(), func(c Choice) bool {
		return c.Fault.Kind.IsDeclared() && len(c.Times) > 0 && s.InBounds(c.Fault.At(c.Times[0]))
	})
}

// Until lists the possible occurrences of optional inputs up to a time, in independent groups. A
// scenario has at most [Inputs.Most] occurrences from each group. Unlike [Spec.Groups], it omits
// declared faults.
func (in *Inputs) Until(eot int) [][]Fault {
	var list [][]Fault
	for i, c := range in.List() {
		var one []Fault
		for _, t := range c.Times {
			if t <= eot && !c.Fault.Kind.IsDeclared() {
				one = append(one, Choose(c.Tuple, i+1, t))
			}
		}
		if len(one) > c.Repeats+1 {
			list = append(list, one)
		} else {
			list = slices.AppendSeq(list, slices.Chunk(one, 1))
		}
	}
	return list
}

// has reports whether f is an occurrence of an input at one of its times.
func (in *Inputs) has(f Fault) bool {
	i := in.Index(f)
	if i < 0 {
		return false
	}
	_, found := slices.BinarySearch(in.list[i].Times, f.Time)
	return found
}

// exceeded reports whether a list exceeds the budget that f counts toward.
func (in *Inputs) exceeded(list []Fault, f Fault) bool {
	if !f.Kind.OfInput() {
		return false
	}
	id, left := in.Budget(f)
	for _, g := range list {
		if g.Kind == f.Kind {
			if other, _ := in.Budget(g); other == id {
				left--
			}
		}
	}
	return left < 0
}
