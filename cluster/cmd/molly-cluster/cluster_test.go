package main

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"molly/internal/dev/volume"
)

// gate makes the program ./gated block in the shards that start at these positions.
func (f *fixture) gate(positions ...int) {
	check(os.Symlink(must(filepath.Abs("testdata/gated")), f.path("gated")))
	for _, n := range positions {
		f.write(fmt.Sprint("gate-", n), "")
	}
}

func (f *fixture) awaitFile(name string) {
	f.await(name, func() bool {
		_, err := os.Stat(f.path(name))
		return err == nil
	})
}

func (f *fixture) awaitExit(pidFile string) {
	script := `ps -o stat= -p $(cat "$0") | grep -qv Z`
	f.await("the shard to stop", func() bool { return exec.Command("sh", "-c", script, f.path(pidFile)).Run() != nil })
}

func TestSurvivesKills(t *testing.T) {
	t.Parallel()
	const target = "fuzz lock --bug any-unlock --until 0 --all"
	const work = "molly-cluster worker './gated " + target + "'"
	const run = "molly-cluster run 'molly " + target + "' --runs 100 --seed 7 --shards 12 --id a " +
		"--heartbeat-timeout 5s --shard-dir %s -- --json --save traces"
	f := newFixture(t).serve()
	want := f.start("molly %s --runs 100 --seed 7 --json --save traces", target).expect(1) + f.take("traces")
	f.gate(3, 6)
	worker, client := f.start(work), f.start(run, "first")

	f.awaitFile("blocked-3")
	worker.Kill()
	client.Kill()
	f.awaitExit("blocked-3")
	f.start("molly-cluster status a").expect(0, "running")
	f.start(work)
	client = f.start(run, "second")

	f.awaitFile("blocked-6")
	f.await("a download", func() bool { return len(must(filepath.Glob(f.path("second/*")))) > 0 })
	f.server.process.Kill()
	check(os.Remove(f.path("gate-6")))
	f.serve()

	f.equal(client.expect(1)+f.take("traces"), want)
	f.start("molly-cluster status a").expect(0, "completed, 12 of 12")
	f.start("molly-cluster run 'molly fuzz lock' --runs 100 --id a").expect(2, "choose a new --id")
}

func TestUnfinishedCampaigns(t *testing.T) {
	t.Parallel()
	const run = "molly-cluster run --runs 2 --shards 2 "
	f := newFixture(t).serve()
	f.gate(1)
	f.start("molly-cluster worker './gated fuzz lock' 'molly fuzz raft --events 999999 --timeout 1ms'")
	f.start("env MOLLY_TARGET_VERSION=2 "+run+"'molly fuzz lock'").expect(3, "0 of 2", "different version")
	if _, err := os.Stat(f.path("started")); err == nil {
		t.Error("the worker ran a shard of another version")
	}
	unserved := f.start(run + "'molly fuzz pingpong' --id unserved")
	f.start(run+"'molly fuzz raft --events 999999 --timeout 1ms'").expect(3, "failed, 0 of 2")

	client := f.start(run + "'molly fuzz lock' --id a --heartbeat-timeout 5s") // a heartbeat delivers the cancellation
	f.awaitFile("blocked-1")
	f.start("molly-cluster cancel a").expect(0)
	client.expect(3, "canceled")
	f.awaitExit("blocked-1")

	f.await("cancellation", func() bool {
		cancel := f.start("molly-cluster cancel unserved")
		<-cancel.Done
		return cancel.State().Success()
	})
	unserved.expect(3, "no worker serves", "canceled, 0 of 2")
	f.start("molly-cluster status unknown").expect(2, "not found")
}

func TestLocalServer(t *testing.T) {
	t.Parallel()
	const target = "molly fuzz lock --bug any-unlock --runs 20"
	f := newFixture(t)
	f.start("molly-cluster run '%s' --id a --minimize short -- --save long", target).expect(1)
	f.start("molly minimize %s -o want.trace", must(filepath.Glob(f.path("long/*")))[0]).expect(0)
	f.equal(read(must(filepath.Glob(f.path("short/*")))[0]), read(f.path("want.trace")))
	bin := filepath.Dir(must(exec.LookPath("molly")))
	f.start("env PATH=%s molly-cluster run '%s'", bin, target).expect(2, "temporalio-cli")
}

func TestRejectsAnEarlierCampaignsFiles(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.start("molly fuzz lock --runs 2 --shard 1/1 --shard-dir old").expect(0)
	// Without temporal on the path, any later check would report the missing server instead.
	bin := filepath.Dir(must(exec.LookPath("molly")))
	f.start("env PATH=%s molly-cluster run 'molly fuzz lock' --runs 4 --shards 2 --shard-dir old", bin).
		expect(2, "old/1-of-1.shard is from an earlier campaign")
}

func TestSimulate(t *testing.T) {
	f := newFixture(t)
	check(os.Mkdir(f.path("server"), 0o700)) // the go command ignores a module in $TMPDIR itself
	f.write("server/go.mod", "module server\n\ngo 1.26\n")
	f.write("server/main.go", `package main

import (
	"net"
	"os"
	"time"
)

func main() {
	if os.Mkdir("/data/lock", 0o700) == nil {
		net.Listen("tcp", ":1")
		time.Sleep(time.Hour)
	}
}`)
	f.write("server/cluster.yaml", "servers: [command: ./server]")
	const target = "molly simulate server --nodes 1 --nemesis kill --runs 2"
	want := f.start("%s --json", target).expect(1, "node-exit")
	f.equal(f.start("molly-cluster run '%s' --shards 2 -- --json", target).expect(1), want)
}

func TestEqualsLocalResult(t *testing.T) {
	t.Parallel()
	f := newFixture(t).serve()
	for _, c := range []struct {
		target       string
		shards, code int
	}{
		{"perf randtree --bug race --train 0 --runs 40 --effort 1000", 2, 1},
		{"fuzz lock --never c1.Seen>20 --until 0 --all --runs 400", 1, 1},
	} {
		const output = "--json --save traces"
		want := f.start("molly %s %s", c.target, output).expect(c.code) + f.take("traces")
		f.start("molly-cluster worker 'molly %s'", c.target)
		run := f.start("molly-cluster run 'molly %s' --shards %d --shard-dir %[2]d -- %s", c.target, c.shards, output)
		f.equal(run.expect(c.code)+f.take("traces"), want)
	}
	if size := len(f.take("1")); size < 2<<20 {
		t.Errorf("the large shard has %d bytes, which fit in one payload", size)
	}
	f.start("molly new spec").expect(0)
	f.start("molly-cluster worker 'molly test spec.ded'")
	f.start("molly-cluster run 'molly test spec.ded' --shards 3").expect(0, "passed in 3 shards")
	f.start("molly-cluster run 'molly test spec.ded' --shards 1 -- --save x").expect(2, "files are in")
}

func TestManyShards(t *testing.T) {
	t.Parallel()
	n := volume.Of(110, 10_000)
	f, target := newFixture(t).serve(), fmt.Sprint("molly fuzz lock --events 20 --runs ", n)
	f.start("molly-cluster worker -j 4 '%s'", target)
	got := f.start("molly-cluster run '%s' --shards %d -- --json", target, n).expect(0)
	f.equal(got, f.start("%s --json", target).expect(0))
}

// The development server has no TLS, so a proxy demands the client certificate and the API key.
func TestTLSAndAPIKey(t *testing.T) {
	t.Parallel()
	f := newFixture(t).serve()
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: f.server.address})
	var protocols http.Protocols
	protocols.SetUnencryptedHTTP2(true)
	proxy.Transport = &http.Transport{Protocols: &protocols}
	front := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer secret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	front.EnableHTTP2, front.TLS = true, &tls.Config{ClientAuth: tls.RequireAnyClientCert}
	front.StartTLS()
	defer front.Close()
	key := must(x509.MarshalPKCS8PrivateKey(front.TLS.Certificates[0].PrivateKey))
	f.write("key", string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})))
	f.write("cert", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: front.Certificate().Raw})))

	f.start("molly-cluster worker 'molly fuzz lock'")
	run := func(key, flags string) *started {
		return f.start("env TEMPORAL_API_KEY=%s molly-cluster run 'molly fuzz lock' --runs 10 --address %s %s",
			key, front.Listener.Addr(), flags)
	}
	run("secret", "--tls-ca cert --tls-cert cert --tls-key key").expect(0, "10 runs")
	run("wrong", "--tls-ca cert --tls-cert cert --tls-key key").expect(2, "401")
	run("secret", "--tls-ca cert").expect(2, "cannot connect")
	run("secret", "").expect(2, "failed to verify certificate")
}
