package main

import (
	"testing"
	"time"
)

// BenchmarkThroughput compares two one-core workers with one local process on two cores. The
// cluster's time includes starting the client, downloading the results and merging them.
func BenchmarkThroughput(b *testing.B) {
	const target, empty = "molly fuzz raft", "molly fuzz lock --events 20"
	const shards, emptyShards, localSeconds, sample = 12, 100, 25, 400
	f := newFixture(b).serve()
	for range 2 {
		f.start("env GOMAXPROCS=1 molly-cluster worker '%s'", target)
	}
	f.start("molly-cluster worker '%s'", empty)
	timed := func(format string, args ...any) (string, float64) {
		begin := time.Now()
		return f.start(format, args...).expect(0), time.Since(begin).Seconds()
	}
	const local = "env GOMAXPROCS=2 %s --runs %d --json"
	const cluster = "molly-cluster run '%s' --runs %d --shards %d -- --json"
	for b.Loop() {
		_, overhead := timed(cluster, empty, emptyShards, emptyShards)
		_, seconds := timed(local, target, sample)
		runs := int(sample * localSeconds / seconds)
		want, alone := timed(local, target, runs)
		got, together := timed(cluster, target, runs, shards)
		f.equal(got, want)
		b.ReportMetric(float64(runs)/alone, "local-runs/s")
		b.ReportMetric(float64(runs)/together, "cluster-runs/s")
		b.ReportMetric(100*alone/together, "%-of-local")
		b.ReportMetric(1000*overhead/emptyShards, "ms/empty-shard")
	}
}
