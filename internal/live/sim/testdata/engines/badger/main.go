// Command badger is a set in a Badger database with its default options, which do not sync. With the
// argument "sync", it syncs each write.
package main

import (
	"os"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"faults/kit"
)

func main() {
	kit.Client()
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
