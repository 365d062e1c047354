package molly_test

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"molly"
	"molly/eval"
	"molly/export/text"
	"molly/internal/dev/volume"
	"molly/protocols"
)

var baseline = flag.String("baseline", "", "score this molly binary on the protocol mutants as well")

// Summaries were developed against the tuning sets. Do not adjust them to fit the held-out sets.
var mutantSets = []struct {
	name      string
	protocols []string
	edits     func(head, body string) []string
	multiline bool // edit the rules that span several lines instead of the others
	floor     int  // percent shown; guards the figures in docs/analyses.md
}{
	{"tuning logic", plainProtocols, logicEdits, false, 90},
	{"tuning arguments", plainProtocols, argumentEdits, false, 90},
	{"tuning consensus logic", consensusProtocols, logicEdits, false, 90},
	{"tuning polarity", plainProtocols, polarityEdits, false, 90},
	{"tuning consensus arguments", consensusProtocols, argumentEdits, false, 85},
	{"tuning multiline", tuningProtocols, allEdits, true, 90},
	{"held-out one-line", allProtocols, substitutionEdits, false, 85},
	{"held-out multiline", allProtocols, substitutionEdits, true, 75},
}

// A held-out set shuffles each protocol's mutants and takes the first with a counterexample.
const (
	sampleSeed     = 1
	sampleSize     = 4  // mutants with a counterexample per protocol
	sampleAttempts = 16 // mutants verified per protocol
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
	file     string
	line     int
	text     string
	relation string
	forgets  bool // it removes the relation's persistence or stability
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
		derived := p.Relations[rule.Head.Relation]
		m := mutant{file: rule.Pos.File, line: rule.Pos.Line, relation: cmp.Or(derived.For, derived.Name)}
		clause := clauseAt(strings.Split(string(files[m.file].Data), "\n"), m.line)
		line, _, _ := strings.Cut(strings.Join(clause, " "), ";")
		head, body, isRule := strings.Cut(line, " :- ")
		if !isRule || observed[rule.Head.Relation] {
			continue
		}
		if head == body+"@next" {
			m.forgets = true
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
				for j, name := range names {
					rest := strings.Join(slices.Delete(slices.Clone(names), j, j+1), ", ")
					list = append(list, mutant{queue[0], i + 1, strings.TrimPrefix("stable "+rest+";", "stable ;"), name, true})
				}
			}
		}
	}
	return list
}

// shownIn reports whether an output cites the changed line, or reports the state as lost.
func (m mutant) shownIn(output string) bool {
	file := regexp.QuoteMeta(m.file)
	pattern := fmt.Sprintf(`\b%s(:\d+, kept by )?:%d\b`, file, m.line)
	if m.forgets {
		pattern = fmt.Sprintf(`loses %s\(|without .*\b%[1]s\(.*\(not stable\)`, m.relation)
	} else if strings.Contains(output, "is a line of "+m.file) {
		pattern = fmt.Sprintf(`(\[|kept by ):%d\b`, m.line)
	}
	return regexp.MustCompile(pattern).MatchString(output)
}

type mutantScore struct{ total, shown, named int }

func (s *mutantScore) add(m mutant, output string) (shown bool) {
	short := strings.Count(output, "\n") <= 40
	s.total++
	if short && regexp.MustCompile(`\b`+m.relation+`\b`).MatchString(output) {
		s.named++
	}
	if shown = short && m.shownIn(output); shown {
		s.shown++
	}
	return shown
}

func (s mutantScore) String() string {
	return fmt.Sprintf("of %d mutants, %d are shown in 40 lines; %d have their relation named", s.total, s.shown, s.named)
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

// counterexampleText returns the output of molly verify, or "" if the program is certified or
// too large.
func counterexampleText(t *testing.T, p *molly.Program) string {
	q, err := p.Question(molly.Options{})
	if err != nil {
		return ""
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	if errors.As(err, new(*eval.LimitError)) {
		return "" // an edit can make a recursion infinite
	}
	if err != nil {
		t.Fatal(err)
	}
	if len(v.Findings) == 0 {
		return ""
	}
	why, err := q.Summarized(t.Context(), v)
	var b strings.Builder
	if err == nil {
		err = text.Verdict(&b, text.Style{}, q.Subject(), text.Search{Verdict: v}, why)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func baselineText(t *testing.T, files fs.FS) string {
	command := exec.CommandContext(t.Context(), *baseline, "verify", "main.ded")
	command.Dir = t.TempDir()
	if err := os.CopyFS(command.Dir, files); err != nil {
		t.Fatal(err)
	}
	output, err := command.Output()
	if command.ProcessState.ExitCode() != 1 {
		t.Fatalf("the baseline found no counterexample: %v", err)
	}
	return string(output)
}

func TestSummariesShowMutants(t *testing.T) {
	if volume.Reduced() {
		t.Skip("set MOLLY_LONG=1 to verify several hundred protocol mutants")
	}
	seen := map[mutant]bool{} // a mutant of a shared file counts for the first protocol it breaks
	for _, set := range mutantSets {
		t.Run(set.name, func(t *testing.T) {
			var score, baselineScore mutantScore
			heldOut, random := strings.HasPrefix(set.name, "held-out"), rand.New(rand.NewPCG(sampleSeed, 0))
			for _, protocol := range set.protocols {
				files := protocolFiles(t, protocol)
				original, err := molly.LoadFS(t.Context(), files, "main.ded")
				if err != nil || counterexampleText(t, original) != "" {
					t.Fatalf("%s is not certified: %v", protocol, err)
				}
				mutants, before, attempts := mutantsOf(original, files, set.edits), score.total, 0
				if heldOut {
					random.Shuffle(len(mutants), reflect.Swapper(mutants))
				}
				for _, m := range mutants {
					if heldOut && (score.total-before == sampleSize || attempts == sampleAttempts) {
						break
					}
					lines := strings.Split(string(files[m.file].Data), "\n")
					clause := clauseAt(lines, m.line)
					if seen[m] || m.forgets && heldOut || set.multiline != (len(clause) > 1) {
						continue
					}
					files := protocolFiles(t, protocol)
					clear(clause)
					clause[0] = m.text
					files[m.file].Data = []byte(strings.Join(lines, "\n"))
					p, err := molly.LoadFS(t.Context(), files, "main.ded")
					if err != nil {
						continue // many edits leave a variable unbound
					}
					attempts++
					output := counterexampleText(t, p)
					if seen[m] = output != ""; !seen[m] {
						continue
					}
					if generatedName.MatchString(output) {
						t.Errorf("a generated relation is visible:\n%s", output)
					}
					if !score.add(m, output) {
						t.Logf("missed in %s: %+v\n%s", protocol, m, output)
					}
					if *baseline != "" && slices.Contains(plainProtocols, protocol) {
						baselineScore.add(m, baselineText(t, files))
					}
				}
			}
			t.Log(score)
			if baselineScore.total > 0 {
				t.Log("baseline:", baselineScore)
			}
			if score.total == 0 || score.shown*100 < score.total*set.floor {
				t.Errorf("want %d%% shown", set.floor)
			}
		})
	}
}
