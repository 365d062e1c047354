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
		{"-w echo --bin 'SELF bad refuse'", 3, []string{"1 run,", "no operation succeeded"}},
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
