package cluster_test

import (
	"os"
	"reflect"
	"strings"
	"testing"

	"molly/internal/code/live"
	"molly/internal/code/live/cluster"
)

func load(t *testing.T, text string) (*cluster.File, error) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("c.yaml", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return cluster.Load("c.yaml")
}

const oneServer = "servers:\n  - command: ./s\n"

func TestErrors(t *testing.T) {
	for _, c := range [][2]string{
		{"# nothing", "c.yaml: a cluster needs servers"},
		{"- a", `:1: the cluster file must consist of keys and values, such as "servers: …"`},
		{"server: []", `:1: unknown key "server" in the cluster file; did you mean "servers"?`},
		{"nodes: 3", "it belongs under options"},
		{"restart: always", "it belongs in an entry of servers"},
		{"tags: [a]", "it belongs under build"},
		{"zzz: 1", "expected one of build, checker, client"},
		{oneServer + "    client: c", ":3: unknown key \"client\" in an entry of servers; it belongs at the top"},
		{oneServer + "    command: x", ":3: command is already set on line 2"},
		{oneServer + "    restart: often", `:3: restart "often": expected one of never,`},
		{oneServer + "    start: 1", `:3: start "1": expected one of together, in-order`},
		{oneServer + "    files: [a]", ":3: files must consist of keys and values"},
		{oneServer + "---\nports: [a]", ":3: a cluster file has one YAML document"},
		{oneServer + "---\n---\n- x", "one YAML document"},
		{"version:\u00a0 1\n" + oneServer, "line 1 has the character U+00A0"},
		{oneServer + "\u2003\u2003start: in-order", "line 3 has the character U+2003"},
		{oneServer + "ports: a", ":3: ports must be a list"},
		{oneServer + "ports: {a: 1}", ":3: ports must be a list of names; their numbers belong under fixed-ports"},
		{oneServer + "fixed-ports: {a: 9000}", ":3: a must list one port for each member"},
		{oneServer + "fixed-ports: {a: [70000]}", ":3: an entry of a must be a port number"},
		{oneServer + "fixed-ports:\n  a: &a [1]\n  b: *a", "port 1 is listed twice"},
		{oneServer + "fixed-ports: {a: [1]}\nclient: c {{.Port.a}} {{.Port.b}}", `ports has no entry "b"`},
		{oneServer + "ports: [[a]]", ":3: an entry of ports must be a single value"},
		{oneServer + "converges: maybe", ":3: converges must be yes, no, true or false"},
		{oneServer + "version: one", ":3: version must be a whole number"},
		{oneServer + "env: [A=b]", `:3: env must consist of keys and values, such as "NAME: …"`},
		{oneServer + "env: {A=b: c}", `invalid name "A=b"`},
		{oneServer + "env: {MOLLY_PROPERTIES: x}", "reserved"},
		{oneServer + "env:\n  A: {{.Dir}}", ":4: A must be a single value\nhint: quote"},
		{oneServer + "env:\n  A: {{.Dir}}/x", "hint: quote"},
		{oneServer + "env:\n\tA: b", "hint: indent with spaces"},
		{oneServer + "client: [a, b]", ":3: client must be a single value, not a list"},
		{oneServer + "client: c {{.host}}", ":3: invalid template \"c {{.host}}\": unknown field .host; did you mean .Host?"},
		{oneServer + "client: c {{Host}}", "unknown function Host; did you mean .Host?"},
		{oneServer + "client: c {{.Host.Name}}", "the value before .Name has no fields"},
		{oneServer + "client: c {{range .All}}", "has no {{end}}"},
		{oneServer + "client: c {{.Host", "a {{ has no }}"},
		{oneServer + "ports: [api]\nclient: c {{.Port.apl}}", `:4: invalid template "c {{.Port.apl}}": ports has no entry "apl"; did you mean "api"?`},
		{oneServer + "client: c\noperations: ['add {{.Val}}']", ":4: invalid operation"},
		{oneServer + "options: 3", ":3: options must consist of keys and values"},
		{"servers: ./s", ":1: servers must be a list"},
		{"servers: [./s]", `:1: an entry of servers must consist of keys and values, such as "command: …"`},
		{"servers:\n  -\n", "an entry of servers is empty"},
		{"servers: [&a {command: x, <<: *a}]", "contains itself"},
		{"servers: *missing", "unknown anchor"},
	} {
		_, err := load(t, c[0])
		if err == nil || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("%q: got %v, want %q", c[0], err, c[1])
			continue
		}
		for _, internal := range []string{"cluster.", "in type", "unmarshal", "!!", "yaml: line", "struct"} {
			if strings.Contains(err.Error(), internal) {
				t.Errorf("%q: the error mentions %q: %v", c[0], internal, err)
			}
		}
	}
}

func TestValues(t *testing.T) {
	f, err := load(t, `---
env: &shared {LEVEL: 1, DEBUG: yes, NAME: "n{{.Index}}", EMPTY: }
servers:
  - &first
    command: ./s {{(index .All 2).Host}}
    restart: no
    env: {<<: *shared, LEVEL: 0x2}
  - {<<: *first, restart: Yes, start: in-order}
client: ./c
operations: [get]
final: get
checker: ./check
converges: "yes"
---
`)
	if err != nil {
		t.Fatal(err)
	}
	first, second := f.Servers[0], f.Servers[1]
	if !f.Converges || first.Restart != cluster.Never || second.Restart != cluster.Always {
		t.Errorf("got %+v", f)
	}
	env, err := (&cluster.Member{Index: 4}).Environment(f.Env, second.Env)
	if want := []string{"DEBUG=yes", "EMPTY=", "LEVEL=0x2", "NAME=n4"}; err != nil || !reflect.DeepEqual(env, want) {
		t.Errorf("got %q, %v, want %q", env, err, want)
	}
	if len(cluster.Batches(first, []int{0, 1, 2})) != 1 || len(cluster.Batches(second, []int{0, 1, 2})) != 3 {
		t.Error("wrong start order")
	}
	if _, err := new(cluster.Member).Words(first.Command); err == nil || !strings.Contains(err.Error(), "with 0 members") {
		t.Errorf("a missing member: %v", err)
	}
}

func TestRestartPolicies(t *testing.T) {
	clean, failure := live.Exit{Status: live.Success}, live.Exit{Status: "exit status 1"}
	defect := live.Exit{Status: "exit status 2", Runtime: true}
	for policy, want := range map[cluster.Restart][3]bool{
		cluster.Never: {}, "": {2: true}, cluster.OnDiskFull: {2: true}, cluster.OnFailure: {false, true, true}, cluster.Always: {true, true, true},
	} {
		got := [3]bool{policy.Allows(clean, false), policy.Allows(failure, false), policy.Allows(failure, true)}
		if got != want || policy.Allows(defect, true) {
			t.Errorf("%q: got %v, want %v and no restart after a defect", policy, got, want)
		}
	}
}

func TestDirectoryIsOneWord(t *testing.T) {
	all := []*cluster.Member{{Index: 0, Dir: `/Ada O'Neil/"0"`, Args: "-v 'a b'"}, {Index: 1, Dir: "/Ada O'Neil/1"}}
	all[0].All, all[1].All = all, all
	own, other := all[0].Dir, all[1].Dir
	got, err := all[0].Words(`s {{.Dir}} '{{.Dir}}/x' -d="{{.Dir}}" {{printf "%q" .Dir}} {{range .All}}{{.Dir}},{{end}} {{.Args}}`)
	want := []string{"s", own, own + "/x", "-d=" + own, own, own + "," + other + ",", "-v", "a b"}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}
