package shardfile

import (
	"os"
	"path/filepath"
	"testing"

	"molly/internal/base/shard"
)

func TestCheckDir(t *testing.T) {
	own := Campaign{Command: "fuzz", Runs: 4, Settings: []byte("{}")}
	other := Campaign{Command: "fuzz", Runs: 8, Settings: []byte("{}")}
	for _, c := range []struct {
		name, file string
		campaign   *Campaign // nil for a corrupt file
		accepted   bool
	}{
		{"a resumed campaign", "1-of-2.shard", &own, true},
		{"an interrupted download", "1-of-2.shard", nil, true},
		{"an unrelated file", "notes.txt", nil, true},
		{"another campaign", "1-of-2.shard", &other, false},
		{"another number of shards", "1-of-3.shard", &own, false},
		{"a subdirectory, which merge reads too", "old/1-of-2.shard", &own, false},
	} {
		dir := t.TempDir()
		path := filepath.Join(dir, c.file)
		err := os.MkdirAll(filepath.Dir(path), 0o777)
		if err == nil && c.campaign == nil {
			err = os.WriteFile(path, []byte("corrupt"), 0o666)
		} else if err == nil {
			err = write(path, Header{format, version, shard.Shard{Index: 1, Of: 2}, *c.campaign}, struct{}{})
		}
		if err != nil {
			t.Fatal(err)
		}
		if err := CheckDir(dir, own.ID(), 2); (err == nil) != c.accepted {
			t.Errorf("CheckDir with %s: got %v, want it accepted: %t", c.name, err, c.accepted)
		}
	}
}
