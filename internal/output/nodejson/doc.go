// Package nodejson defines the JSON documents of the node commands. The documents are promised, but
// the types are not. This package does not import the verifier; package wire has the documents of specs.
package nodejson

import (
	"encoding/json"
	"io"
	"math"
	"time"
)

// Schema is the version of all documents.
const Schema = 5

// Encode writes a document as one line.
func Encode(w io.Writer, document any) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	return e.Encode(document)
}

// Seconds converts a duration to seconds, rounded to the millisecond.
func Seconds(d time.Duration) float64 { return math.Round(d.Seconds()*1000) / 1000 }
