package crosscheck

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"molly"
	"molly/eval"
	"molly/internal/dev/volume"
	"molly/protocols"
)

// The test shuffles each protocol's mutants and takes the first with a counterexample.
const (
	sampleSeed     = 1
	sampleSize     = 6  // mutants with a counterexample per protocol
	sampleAttempts = 24 // mutants verified per protocol
)

var tuningProtocols = slices.Concat(plainProtocols, consensusProtocols)

// allProtocols has every bundled protocol that is certified under some failure model.
var allProtocols = slices.Concat(tuningProtocols, []string{
	"agreement/paxos eot=7 eff=6 crashes=1 nodes=a,b,c",
	"agreement/paxos-forgets eot=10 eff=9 crashes=1 restarts=0 nodes=a,b,c",
	"agreement/raft-election eot=10 eff=9 crashes=1 nodes=a,b,c",
	"agreement/raft-forgets eot=10 eff=9 crashes=1 restarts=0 nodes=a,b,c",
	"commit/2pc eot=5 eff=0 crashes=0 nodes=C,a,b,d",
	"delivery/simple eot=4 eff=0 crashes=3 nodes=a,b,c",
	"replication/abd eot=12 eff=0 crashes=1 nodes=a,b,c,d,e",
	"replication/kafka-0.8 eot=6 eff=3 crashes=1 nodes=a,b,c,z,u",
})

var consensusProtocols = []string{
	"agreement/raft eot=8 eff=7 crashes=0 nodes=a,b,c",
	"agreement/multi-paxos eot=8 eff=7 crashes=0 nodes=a,b,c",
}

// plainProtocols are certified under these failure models, and earlier releases can read them.
var plainProtocols = []string{
	"delivery/ack eot=8 eff=5 crashes=1 restarts=1 nodes=a,b,c",
	"delivery/counter-once eot=8 eff=4 crashes=0 twice=yes nodes=a,b,s",
	"agreement/paxos-stable eot=10 eff=9 crashes=1 restarts=1 nodes=a,b,c",
	"commit/2pc-ctp eot=8 eff=5 crashes=0 nodes=C,a,b,d",
	"replication/primary-backup eot=10 eff=5 crashes=0 nodes=a,b,u",
	"replication/kafka-fixed eot=6 eff=4 crashes=1 nodes=a,b,c,z,u",
	"replication/abd-atomic eot=10 eff=6 crashes=0 nodes=a,b,c",
	"delivery/alternating-bit eot=12 eff=5 crashes=0 nodes=a,b",
	"agreement/raft-stable eot=10 eff=9 crashes=1 restarts=1 nodes=a,b,c",
	"agreement/bully eot=10 eff=9 crashes=1 nodes=a,b,c",
	"commit/3pc eot=9 eff=0 crashes=1 nodes=C,a,b,d",
	"replication/chain eot=9 eff=0 crashes=1 nodes=a,b,c,m,u",
	"replication/flux eot=12 eff=11 crashes=1 nodes=s,p,q,d",
	"replication/lease-fenced eot=14 eff=8 crashes=0 delay=6 nodes=c,d,g,s",
	"delivery/redun eot=6 eff=3 crashes=1 nodes=a,b,c",
	"delivery/retry eot=6 eff=3 crashes=0 nodes=a,b,c",
	"delivery/classic eot=6 eff=0 crashes=2 nodes=a,b,c",
	"delivery/naive-gossip eot=6 eff=3 crashes=0 nodes=a,b,c",
	"delivery/counter eot=6 eff=4 crashes=0 delay=2 nodes=a,b,s",
	"agreement/paxos-progress eot=11 eff=7 crashes=0 nodes=a,b,c",
	"agreement/raft-progress eot=12 eff=5 crashes=0 nodes=a,b,c",
	"commit/2pc-timeout eot=8 eff=4 crashes=0 nodes=C,a,b,d",
	"commit/2pc-log eot=14 eff=8 crashes=1 restarts=1 crashable=C nodes=C,a,b,d",
	"commit/3pc-patient eot=16 eff=7 crashes=0 loss=no delay=2 nodes=C,a,b,d",
	"replication/append eot=8 eff=6 crashes=0 loss=no delay=2 fifo=yes nodes=a,b",
	"replication/append-indexed eot=8 eff=6 crashes=0 delay=2 twice=yes nodes=a,b",
	"replication/lease eot=14 eff=8 crashes=0 delay=3 nodes=c,d,g,s",
	"replication/chain-outage eot=14 eff=8 crashes=2 loss=no restarts=2 crashable=a,b,c nodes=a,b,c,m,u",
}

// mutant replaces one clause of a protocol.
type mutant struct {
	file string
	line int
	text string
}

var (
	premisePattern = regexp.MustCompile(`(?:\([^()]*\)|[^,;])+`)
	generatedName  = regexp.MustCompile(`\w\.\w+\(`)
	ruleEdits      = [][2]string{
		{" > ", " >= "}, {" >= ", " > "}, {" < ", " <= "}, {" <= ", " < "}, {" > ", " < "}, {" < ", " > "},
		{" != ", " == "}, {"max<", "min<"}, {"min<", "max<"}, {" + 1", ""}, {" + 1", " + 2"},
		{"2 * ", "4 * "}, {"notin ", ""}, {`"abort"`, `"commit"`}, {`"commit"`, `"abort"`},
	}
)

// logicEdits drops a premise, or changes an operator or a decision.
func logicEdits(head, body string) (rules []string) {
	premises := premisePattern.FindAllString(body, -1)
	for i := range premises {
		rules = append(rules, head+" :- "+strings.Join(slices.Delete(slices.Clone(premises), i, i+1), ",")+";")
	}
	for _, edit := range ruleEdits {
		if rule := head + " :- " + body + ";"; strings.Contains(rule, edit[0]) {
			rules = append(rules, strings.Replace(rule, edit[0], edit[1], 1))
		}
	}
	return rules
}

// argumentEdits ignores a column, swaps two arguments, changes a number or delays a rule.
func argumentEdits(head, body string) []string {
	return replaceEach(head+" :- "+body+";", [][2]string{
		{`, [A-Z]\b`, ", _"}, {`\b([A-Z]), ([A-Z])\b`, "$2, $1"}, {`\b(\d+)\b`, "($1 + 1)"}, {`\) :-`, ")@next :-"},
	})
}

// replaceEach returns one rule for each match of each pair of pattern and replacement.
func replaceEach(rule string, edits [][2]string) (rules []string) {
	for _, edit := range edits {
		pattern := regexp.MustCompile(edit[0])
		for _, at := range pattern.FindAllStringIndex(rule, -1) {
			rules = append(rules, rule[:at[0]]+pattern.ReplaceAllString(rule[at[0]:at[1]], edit[1])+rule[at[1]:])
		}
	}
	return rules
}

// polarityEdits negates a premise.
func polarityEdits(head, body string) (rules []string) {
	for _, at := range premisePattern.FindAllStringIndex(body, -1) {
		rules = append(rules, head+" :- "+body[:at[0]]+" notin "+body[at[0]:]+";")
	}
	return rules
}

func allEdits(head, body string) []string {
	return slices.Concat(logicEdits(head, body), argumentEdits(head, body), polarityEdits(head, body))
}

// substitutionEdits replaces a variable with another of the rule, adds one to a variable, lowers
// a number, changes a comparison or removes @next. It leaves out the results of allEdits.
func substitutionEdits(head, body string) []string {
	rule := head + " :- " + body + ";"
	const variable = `\b[A-Z]\w*\b`
	edits := [][2]string{
		{variable, "($0 + 1)"}, {`\b\d+\b`, "($0 - 1)"}, {` [<>]=? `, " == "}, {` (==|[<>]=?) `, " != "}, {"@next", ""},
	}
	for _, other := range regexp.MustCompile(variable).FindAllString(rule, -1) {
		edits = append(edits, [2]string{variable, other})
	}
	known := append(allEdits(head, body), rule)
	return slices.DeleteFunc(replaceEach(rule, edits), func(r string) bool { return slices.Contains(known, r) })
}

// clauseAt returns the lines of the clause that starts at a line.
func clauseAt(lines []string, line int) []string {
	ends := func(l string) bool { return strings.Contains(l, ";") }
	return lines[line-1 : line+slices.IndexFunc(lines[line-1:], ends)]
}

// mutantsOf edits each rule of a protocol, but not its invariant. It also removes each
// persistence rule and stable declaration.
func mutantsOf(program *molly.Program, files fstest.MapFS, edits func(head, body string) []string) (list []mutant) {
	p := program.Datalog()
	observed := eval.Observed(p)
	for _, rule := range p.Rules {
		m := mutant{file: rule.Pos.File, line: rule.Pos.Line}
		clause := clauseAt(strings.Split(string(files[m.file].Data), "\n"), m.line)
		line, _, _ := strings.Cut(strings.Join(clause, " "), ";")
		head, body, isRule := strings.Cut(line, " :- ")
		if !isRule || observed[rule.Head.Relation] {
			continue
		}
		if head == body+"@next" {
			list = append(list, m)
			continue
		}
		for _, m.text = range edits(head, body) {
			if !slices.Contains(list, m) {
				list = append(list, m)
			}
		}
	}
	for queue := []string{"main.ded"}; len(queue) > 0; queue = queue[1:] {
		for i, line := range strings.Split(string(files[queue[0]].Data), "\n") {
			line, _, _ = strings.Cut(line, ";")
			if included, ok := strings.CutPrefix(line, "include "); ok {
				queue = append(queue, strings.Trim(included, `"`))
			} else if declared, ok := strings.CutPrefix(line, "stable "); ok && !strings.Contains(line, "persistent") {
				names := strings.Split(declared, ", ")
				for j := range names {
					rest := strings.Join(slices.Delete(slices.Clone(names), j, j+1), ", ")
					list = append(list, mutant{queue[0], i + 1, strings.TrimPrefix("stable "+rest+";", "stable ;")})
				}
			}
		}
	}
	return list
}

// protocolFiles copies a protocol's directory and adds a main.ded with the failure model.
func protocolFiles(t *testing.T, protocol string) fstest.MapFS {
	name, model, _ := strings.Cut(protocol, " ")
	files := fstest.MapFS{"main.ded": {Data: fmt.Appendf(nil, "// molly: %s\ninclude %q;\n", model, path.Base(name)+".ded")}}
	names, err := fs.Glob(protocols.Library(), path.Dir(name)+"/*.ded")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range names {
		source, _ := protocols.Text(file)
		files[path.Base(file)] = &fstest.MapFile{Data: []byte(source)}
	}
	return files
}

// Causes are complete and short for bugs that nobody chose: one-clause mutants of the bundled
// protocols.
func TestCausesOfMutants(t *testing.T) {
	if volume.Reduced() {
		t.Skip("set MOLLY_LONG=1 to verify several hundred protocol mutants")
	}
	var sizes accountSizes
	random := rand.New(rand.NewPCG(sampleSeed, 0))
	edits := func(head, body string) []string {
		return append(allEdits(head, body), substitutionEdits(head, body)...)
	}
	for _, protocol := range allProtocols {
		files := protocolFiles(t, protocol)
		original, err := molly.LoadFS(t.Context(), files, "main.ded")
		if err != nil {
			t.Fatal(err)
		}
		mutants, before, attempts := mutantsOf(original, files, edits), len(sizes.causes), 0
		random.Shuffle(len(mutants), reflect.Swapper(mutants))
		for _, m := range mutants {
			if len(sizes.causes)-before == sampleSize || attempts == sampleAttempts {
				break
			}
			files := protocolFiles(t, protocol)
			lines := strings.Split(string(files[m.file].Data), "\n")
			clause := clauseAt(lines, m.line)
			clear(clause)
			clause[0] = m.text
			files[m.file].Data = []byte(strings.Join(lines, "\n"))
			p, err := molly.LoadFS(t.Context(), files, "main.ded")
			if err != nil {
				continue // many edits leave a variable unbound
			}
			attempts++
			q, err := p.Question(molly.Options{})
			if err != nil {
				continue
			}
			v, err := q.Verify(t.Context(), molly.Search{})
			if errors.As(err, new(*eval.LimitError)) {
				continue // an edit can make a recursion infinite
			} else if err != nil {
				t.Fatal(err)
			}
			if a := accountOf(t, q, v); a != nil {
				t.Logf("%s with %s:%d changed to %s\n%s", protocol, m.file, m.line, m.text, a.cause)
				sizes.add(a)
			}
		}
	}
	sizes.check(t)
}
