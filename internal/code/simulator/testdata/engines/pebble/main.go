// Command pebble is a set in a Pebble database. With the argument "nosync", it does not sync its log.
package main

import (
	"os"
	"strings"

	"github.com/cockroachdb/pebble"

	"faults/kit"
)

func main() {
	kit.Client()
	// A small memtable and large values cause flushes and compactions.
	db := kit.Must(pebble.Open(os.Args[3]+"/db", &pebble.Options{MemTableSize: 64 << 10}))
	kit.Serve(func(v string, ack func()) {
		kit.Must(0, db.Set([]byte(v), make([]byte, 4<<10), &pebble.WriteOptions{Sync: !kit.Has("nosync")}))
		ack()
	}, func() string {
		var values []string
		iterator := kit.Must(db.NewIter(nil))
		defer iterator.Close()
		for iterator.First(); iterator.Valid(); iterator.Next() {
			values = append(values, string(iterator.Key()))
		}
		return strings.Join(values, " ")
	})
}
