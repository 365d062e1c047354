package livecmd

import "testing"

func TestMerge(t *testing.T) {
	for _, c := range []struct {
		flags string
		code  int
		want  []string
	}{
		{"-w broadcast --bin 'SELF sequential'", 0, []string{"3 runs"}},
		{"-w echo --bin 'SELF bad crash'", 1, []string{"1 run,", "seed 1."}},
		{"-w echo --bin 'SELF bad crash' --keep-going", 1, []string{"3 runs", "seed 1, 2, 3."}},
		{"-w echo --bin 'SELF bad refuse'", 3, []string{"1 run,", "no operation succeeded", "stopped after 1 of 3 runs"}},
		{"-w echo --bin 'SELF bad refuse' --keep-going", 3, []string{"runs: 3 of 3", "seed 1, 2, 3: no operation"}},
		{"-w broadcast --bin 'SELF bad refuse'", 3, []string{"1 run,", "no broadcast operation succeeded"}},
	} {
		t.Run(c.flags, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			for _, shard := range []string{"1/2", "2/2"} {
				expect(t, "merge "+dir, 2)
				expect(t, patient+c.flags+" --nodes 1 --nemesis none --settle 1ms --shard-dir "+dir+" --shard "+shard, c.code)
			}
			expect(t, "merge "+dir, c.code, c.want...)
		})
	}
}

func TestMergeSavesInconclusiveRun(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, shard := range []string{"1/2", "2/2"} {
		expect(t, patient+"-w echo --bin 'SELF bad refuse' --nodes 1 --nemesis none --runs 2 --keep-going "+
			"--shard-dir shards --shard "+shard, 3)
	}
	expect(t, "merge shards --save . --json", 3, `"inconclusive_runs":[`+
		`{"seed":"1","reason":"no operation succeeded","file":"inconclusive-1.live"},`+
		`{"seed":"2","reason":"no operation succeeded"}]`)
	expect(t, "trace inconclusive-1.live", 0, "Inconclusive: no operation succeeded")
}
