// Command badger is a set in a Badger database with its default options, which do not sync. With the
// argument "sync", it syncs each write. With "repair", it first removes the empty logs that a crash
// can leave, and that Badger refuses to open.
package main

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"faults/kit"
)

func main() {
	kit.Client()
	if kit.Has("repair") {
		removeEmptyLogs(os.Args[3] + "/db")
	}
	db := kit.Must(badger.Open(badger.DefaultOptions(os.Args[3] + "/db").WithSyncWrites(kit.Has("sync"))))
	kit.Serve(func(v string, ack func()) {
		kit.Must(0, db.Update(func(txn *badger.Txn) error { return txn.Set([]byte(v), make([]byte, 4<<10)) }))
		ack()
	}, func() string {
		var values []string
		txn := db.NewTransaction(false)
		defer txn.Discard()
		iterator := txn.NewIterator(badger.IteratorOptions{})
		defer iterator.Close()
		for iterator.Rewind(); iterator.Valid(); iterator.Next() {
			values = append(values, string(iterator.Item().Key()))
		}
		return strings.Join(values, " ")
	})
}

func removeEmptyLogs(dir string) {
	for _, pattern := range []string{"/*.mem", "/*.vlog"} {
		for _, name := range kit.Must(filepath.Glob(dir + pattern)) {
			if kit.Must(os.Stat(name)).Size() == 0 {
				kit.Must(0, os.Remove(name))
			}
		}
	}
}
