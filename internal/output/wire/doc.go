// Package wire defines the JSON output of every command: one Go type per result, and functions that
// build them. docs/json.md describes them.
//
// Each result is one document on one line, with the key schema set to [Schema].
package wire

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"time"

	"molly/internal/base/within"
	"molly/internal/output/nodejson"
)

// Schema is the version of all documents. It increases if a key is removed or changes its meaning,
// but not if one is added.
const Schema = nodejson.Schema

// Encode writes a document as one line.
func Encode(w io.Writer, document any) error { return nodejson.Encode(w, document) }

// Seconds converts a duration to seconds, rounded to the millisecond.
func Seconds(d time.Duration) float64 { return nodejson.Seconds(d) }

// EncodeUntil is Encode for a document that may be very large. If the context ends first, it writes
// nothing.
func EncodeUntil(ctx context.Context, w io.Writer, document any) error {
	var text bytes.Buffer
	failed, err := within.Context(ctx, func() error { return Encode(&text, document) })
	err = cmp.Or(err, failed)
	if err != nil {
		return err // the encoder may still be writing to text
	}
	_, err = w.Write(text.Bytes())
	return err
}
