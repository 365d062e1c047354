package crosscheck

import (
	"io/fs"
	"maps"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/protocols"
	"molly/viz/lineage"
	"molly/viz/scene"
)

const millimetre = 72 / 25.4

// valueName matches the start of a value in a tuple of a cause, with the name of that value if it has one.
var valueName = regexp.MustCompile(`([(,]) ?(?:\w+[= ])?`)

// account is the cause and the lineage diagram of a counterexample.
type account struct {
	cause  string
	figure *scene.Scene
	run    *scene.Scene // the space-time diagram
}

// accountOf explains a program's counterexample, and checks that both forms have every fault,
// input and conflicting tuple. It returns nil if there is no counterexample.
func accountOf(t *testing.T, q *molly.Question, v *molly.Verdict) *account {
	t.Helper()
	if len(v.Findings) == 0 {
		return nil
	}
	why, err := q.Summarized(t.Context(), v)
	if err != nil {
		t.Fatal(err)
	}
	scenario, options := v.Findings[0].Scenario, lineage.Options{Fold: lineage.Readable}
	options.Width = 84 * millimetre
	figure, err := q.DrawLineage(t.Context(), scenario, molly.Picture{Lineage: options})
	if err != nil {
		t.Fatal(err)
	}
	cause := why.Cause.Text()
	var tuples []string
	for _, c := range why.Cause.Conflict[:min(len(why.Cause.Conflict), 6)] {
		tuples = append(tuples, datalog.FormatTuple(why.Cause.Program.Relations[c.Relation].Name, c.Args))
	}
	for _, f := range scenario {
		if f.Kind == failure.Input && !f.IsChoice() {
			short, _, _ := strings.Cut(f.Node, "(")
			if _, values, found := strings.Cut(f.Node, ", "); found { // a line omits the location and the quotes
				short += "(" + strings.NewReplacer(`"`, "", ", ", ",").Replace(values)
			}
			tuples = append(tuples, short)
		}
	}
	for _, tuple := range tuples {
		if !strings.Contains(cause, tuple) && !strings.Contains(valueName.ReplaceAllString(cause, "$1"), tuple) {
			t.Errorf("%s is missing:\n%s", tuple, cause)
		}
	}
	if generatedName.MatchString(cause) {
		t.Errorf("a generated relation is visible:\n%s", cause)
	}
	var told *story.Story
	for _, height := range []float64{1, 0}[:volume.Of(1, 2)] { // the shortest figures, then the default
		e, err := causes.Explain(t.Context(), q, scenario, height, waits.DefaultWork)
		if err != nil {
			t.Fatal(err)
		}
		told = e.Story
		for _, p := range e.Check(t.Context()) {
			t.Errorf("%s: %s\n%s", p.Kind, p.Detail, cause)
		}
	}
	return &account{cause, figure, spaceTimeOf(t, q, scenario, told)}
}

func explainProgram(t *testing.T, files fs.FS, name string) *account {
	t.Helper()
	p, err := molly.LoadFS(t.Context(), files, name)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	if err != nil {
		t.Fatal(err)
	}
	return accountOf(t, q, v)
}

// accountSizes collects the lines of causes, before they wrap, and the heights of diagrams in mm.
type accountSizes struct{ causes, figures, runs []int }

func (s *accountSizes) add(a *account) {
	s.causes = append(s.causes, strings.Count(a.cause, "\n")-strings.Count(a.cause, "\n "))
	s.figures = append(s.figures, int(math.Ceil(a.figure.H/millimetre)))
	s.runs = append(s.runs, int(math.Ceil(a.run.H/millimetre)))
}

func (s accountSizes) check(t *testing.T) {
	for _, c := range []struct {
		name  string
		sizes []int
		aim   int
	}{{"causes", s.causes, 15}, {"lineage diagrams", s.figures, 150}, {"space-time diagrams", s.runs, 150}} {
		slices.Sort(c.sizes)
		within, _ := slices.BinarySearch(c.sizes, c.aim+1)
		median := c.sizes[len(c.sizes)/2]
		t.Logf("%d %s: median %d, largest %d, %d within %d", len(c.sizes), c.name, median, slices.Max(c.sizes), within, c.aim)
		if median > c.aim {
			t.Errorf("the median of the %s is %d, want at most %d", c.name, median, c.aim)
		}
	}
}

func TestCausesShowTheBug(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	var sizes accountSizes
	for name, patterns := range map[string][]string{
		"flush":  {`input flush;.* stores saved`, `ignores entry from l because saved holds`},
		"remove": {`input remove; loses has`, `receives gone from a; keeps has`},
		"redlock": {
			`to x \(lost\)`, `y  goes down .* forgets key\(p`,
			`y  restarts; receives set from q;.* sends ok to q`,
		},
		"zab_sync":   {`time 5 +b .*\s+sends ack\(1\) to a`, `b .*forgets queue`, `restarts; input elect\(2\); has disk\(0\)`},
		"stale_nack": {`stores length\(2→1\)`},
		"kip279":     {`cannot derive drops\(1\) because log's I \(1\) > cut \(1\) is false`},
		"deadlock": {
			`ignores acquire from b because owner\(a\) holds`,
			`ignores acquire from a because owner\(b\) holds`,
		},
		"gap":                        {`to r \(lost\)`, `Loop: .* every round until time 10`, `ignores data\(2\) from s because expects\(2\) is missing`},
		"pause":                      {`a  is paused`, `time 7  a  loses checked\(1\); sends write\(1\) to s`},
		"unsynced":                   {`log\(1\) is not synced`},
		"delete":                     {`deletes lock\(a\)`},
		"fault":                      {`fault corrupt occurs; stores value\(7→0\)`, `receives report\(0\) from a.*\s+.* report count \(1\) >= 1`},
		"chord_join":                 {`stores knows\(c\)`, `crashes before its messages leave`, `loses knows\(c\) because waits`},
		"deciding/tcc":               {`cannot derive settles\(cancel\) because branch\(tried\) is missing`},
		"deciding/elr":               {`deletes isr\(c\)`, `stores lead\(none→a,1→2\)`},
		"deciding/swim":              {`b .*stores status\(a, inc 0, S=1→2\)`, `(?s)Loop: .*status\(a, inc 0, S=2\)`},
		"deciding/zyzzyva":           {`chooses to send status\(0,"-",1,y\)`, `(?s)receives status\(0,"-",1,y\) from z;.*sends order\(3,y\)`},
		"deciding/ibft_lock":         {`a  .*stores .* lock\(a\)`, `because lock\(a\) holds`},
		"deciding/orswot":            {`(?s)receives [^;]*their_vv\([^;]* from a;.*keeps dot\(a, C=1\)`},
		"deciding/observed_ts":       {`version \(5\) <= limit \(3\) is false, and version \(5\) <= serves's T\s+\(2\) is false`},
		"deciding/apply_conf":        {`input timeout; .*\s+.*applied\(0\)`, `votes-with-voter count \(2\) > voter count \(3\)`},
		"deciding/lease_pause":       {`(?s)time 9  b  receives .*revoke\(1\) from a; receives keepalive.*records promised`},
		"deciding/survives":          {`receives del from a; has shortcut; keeps item`},
		"deciding/second_guard":      {`version \(5\) <= limit \(3\) is false, and version \(5\) <= get \(2\) is false`},
		"deciding/ghost_node":        {`time 2  b  receives keepalive from c; records promised`},
		"deciding/busy_rounds":       {`every 2 rounds until time 16, ending with ping\(16\)`, `likewise c and d`, `receives vote from b, c and d`},
		"deciding/tuple_order":       {`\(ask's T \(2\), ask's I \(3\)\) >= \(last's U \(2\), last's J \(5\)\) is false`},
		"deciding/heartbeat":         {`sends beat to b; again every round until time 7`},
		"deciding/two_posts":         {`fails: no got\(_, "hello"\)`},
		"deciding/second_outage":     {`time 8 +s  restarts; deletes journal\(x\)`},
		"deciding/async_delay":       {`time 1  a  is given publish\(1\); sends entry.*\(delayed until time 3`},
		"deciding/pause_before_send": {`time 3  a +prepares write to disk because now \(3\) <= until \(3\)`},
		"deaf_candidate": {
			`a  ignores probe\(T=2, L=2\) from c because candidate\(2\) holds`,
			`cannot derive grants\(T=\d+, a\) because ask's L \(1\) >= length \(2\) is false`,
		},
	} {
		if volume.Reduced() && slices.Contains([]string{"deciding/elr", "deciding/zyzzyva"}, name) {
			continue // their searches are slow
		}
		a := explainProgram(t, os.DirFS("testdata/causes"), name+".ded")
		sizes.add(a)
		for _, pattern := range patterns {
			if !regexp.MustCompile(pattern).MatchString(a.cause) {
				t.Errorf("%s: no match for %s in\n%s", name, pattern, a.cause)
			}
		}
		if name == "deaf_candidate" && regexp.MustCompile(`time ([7-9]|\d\d) +b `).MatchString(a.cause) {
			t.Errorf("b acts after its crash:\n%s", a.cause)
		}
	}
	sizes.check(t)
}

// The message that fails to make progress is in the cause, and a failed count has both numbers.
func TestCausesOfFailedProgress(t *testing.T) {
	for name, want := range map[string]string{
		"bugs/cache_bug":             `receives invalidate from redis, which has no effect`,
		"bugs/rejoin_bug":            `ignores refused(2,1) from c because refused's Prev (1) > progress's M (1) is false`,
		"bugs/stale_nack_bug":        `length(2→1)`,
		"small/count_cause":          `the count of pod is 1 and must be exactly 2`,
		"small/3-wrong-lost-message": `again at times 2 and 3`,
		"small/override":             `keeps holds because a new insertion overrides its deletion`,
		"small/fifo_wait":            `delayed until time 5, behind the message of time 1`,
		"small/clock_as_state":       `is given go; stores until(3)`,
	} {
		if volume.Reduced() && name == "bugs/rejoin_bug" {
			continue // its search is slow
		}
		files := os.DirFS("../../../viz/internal/crosscheck/testdata")
		if strings.HasPrefix(name, "bugs/") {
			files = os.DirFS("../testdata")
		}
		if cause := explainProgram(t, files, name+".ded").cause; !strings.Contains(cause, want) {
			t.Errorf("%s lacks %s:\n%s", name, want, cause)
		}
	}
}

// The write of the old value changes no tuple, so a comparison of the rounds alone would not miss it.
func TestCauseWithoutARewriteIsIncomplete(t *testing.T) {
	q, v := verified(t, `// molly: nodes=a eot=3 eff=1 crashes=0
		persistent line(C, S) key(C) default "I";
		grant("a")@2;
		line(C, "E")@next, line(C, "I")@next :- grant(C);
		never(C) :- line(C, "E");`, molly.Options{})
	e, err := causes.Explain(t.Context(), q, v.Findings[0].Scenario, 0, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	if problems := e.Check(t.Context()); problems != nil {
		t.Errorf("the whole cause has problems: %v", problems)
	}
	for _, m := range e.Story.Moments {
		m.Steps = slices.DeleteFunc(slices.Clone(m.Steps), func(s *story.Step) bool { return s.Still().Rival != nil })
	}
	if !slices.ContainsFunc(e.Check(t.Context()), func(p causes.Problem) bool { return p.Kind == "missing change" }) {
		t.Error("a cause without the second write passes")
	}
}

// The receiver acts on the third item, so the chart draws it separately.
func TestSeriesWithAGapIsRejected(t *testing.T) {
	q, v := verified(t, `// molly: nodes=a,b eot=8 eff=0 crashes=0
		persistent seen;
		item("b", T)@async :- now("a", T);
		seen(N)@next :- item(N, 3);
		never(N) :- seen(N), now(N, 8);`, molly.Options{})
	e, err := causes.Explain(t.Context(), q, v.Findings[0].Scenario, 0, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	if problems := e.Check(t.Context()); problems != nil {
		t.Errorf("the whole cause has problems: %v", problems)
	}
	for _, s := range e.Story.Charted(nil) {
		if again := e.Story.Look(s).Again; len(again) > 1 {
			again[0] = again[1]
		}
	}
	if !slices.ContainsFunc(e.Check(t.Context()), func(p causes.Problem) bool { return p.Kind == "false series" }) {
		t.Error("a series without its second number passes")
	}
}

// The spec gives the node its shard, so a reader cannot guess that the node never had it.
func TestCauseWithoutAMissedFactIsRejected(t *testing.T) {
	q, v := verified(t, `// molly: nodes=a,b eot=4 eff=3 crashes=1 restarts=1
		stable persistent owns;
		ghost assigned;
		owns("a", "x")@1;
		assigned("a", "x")@1;
		pre(N, S) :- assigned(N, S);
		post(N, S) :- owns(N, S);`, molly.Options{})
	e, err := causes.Explain(t.Context(), q, v.Findings[0].Scenario, 0, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	if problems := e.Check(t.Context()); problems != nil {
		t.Errorf("the whole cause has problems: %v", problems)
	}
	// A cause leaves out the facts of a relation that it takes for an internal helper.
	owns, _ := e.Run.Program().Lookup("owns")
	for relation, served := range e.Story.Index.Served {
		if served == owns {
			e.Story.Index.Served[relation] = datalog.NoRelation
		}
	}
	problems := e.Check(t.Context())
	if !slices.ContainsFunc(problems, func(p causes.Problem) bool { return p.Kind == "false miss" }) {
		t.Errorf("a cause without the missed fact has the problems %v, want a false miss", problems)
	}
}

var modelLine = regexp.MustCompile(`(?m)^// (?:molly: (.*)|expect: (.*)→ counterexample)`)

func TestCausesOfBundledCounterexamples(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	names, err := fs.Glob(protocols.Library(), "*/*.ded")
	if err != nil {
		t.Fatal(err)
	}
	// These set no bounds, and their flaws are constants. Package outline tests those.
	names = slices.DeleteFunc(names, func(name string) bool { return strings.HasPrefix(name, "consensus/") })
	var sizes accountSizes
	for i, name := range names {
		if volume.Reduced() && i%4 != 0 {
			continue
		}
		source, _ := protocols.Text(name)
		directive := ""
		for _, line := range modelLine.FindAllStringSubmatch(source, -1) {
			directive += line[1]
			if line[1] != "" {
				continue
			}
			settings := map[string]string{}
			for setting := range strings.FieldsSeq(directive + " " + line[2]) {
				key, _, _ := strings.Cut(setting, "=")
				settings[key] = setting
			}
			protocol := strings.TrimSuffix(name, ".ded") + " " + strings.Join(slices.Sorted(maps.Values(settings)), " ")
			t.Run(protocol, func(t *testing.T) { sizes.add(explainProgram(t, protocolFiles(t, protocol), "main.ded")) })
		}
	}
	sizes.check(t)
}
