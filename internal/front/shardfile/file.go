// Package shardfile writes the results of shards, and checks that they form a whole campaign.
//
// A file is a gzip stream of two JSON values, the [Header] and the command's result. The gzip
// trailer detects truncation and corruption.
package shardfile

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"molly/internal/base/atomicfile"
	"molly/internal/base/shard"
)

const (
	extension = ".shard"
	format    = "molly-shard"
	version   = 1
	maxSize   = 1 << 30 // after decompression
)

// Header identifies a shard.
type Header struct {
	Format  string
	Version int
	Shard   shard.Shard
	Campaign
}

// Kind is the kind of output of shard files.
var Kind = &atomicfile.Kind{Name: "a shard", Owns: func(content io.Reader) bool {
	z, err := gzip.NewReader(content)
	if err != nil {
		return false
	}
	head, _ := io.ReadAll(io.LimitReader(z, 64)) // a truncated shard may be replaced
	return bytes.Contains(head, []byte(`"`+format+`"`))
}}

// Name returns the file name of a shard.
func Name(s shard.Shard) string { return fmt.Sprintf("%d-of-%d%s", s.Index, s.Of, extension) }

func write(path string, h Header, result any) error {
	var plain, packed bytes.Buffer
	e := json.NewEncoder(&plain)
	if err := cmp.Or(e.Encode(h), e.Encode(result)); err != nil {
		return err
	}
	if plain.Len() >= maxSize {
		return errors.New("the shard's result exceeds 1 GiB: use more shards")
	}
	z := gzip.NewWriter(&packed)
	_, err := plain.WriteTo(z)
	if err := cmp.Or(err, z.Close()); err != nil {
		return err
	}
	return atomicfile.Write(path, Kind, packed.Bytes())
}

// Read checks a whole file and decodes its result, unless result is nil.
func Read(path string, result any) (h Header, err error) {
	file, err := os.Open(path)
	if err != nil {
		return h, err
	}
	defer file.Close()
	z, err := gzip.NewReader(file)
	if err != nil {
		return h, fmt.Errorf("%s: not a shard file: expected a binary file from --shard-dir", path)
	}
	d := json.NewDecoder(io.LimitReader(z, maxSize))
	switch err = d.Decode(&h); {
	case err != nil:
	case h.Format != format || h.Version != version:
		return h, fmt.Errorf("%s: not a shard file of version %d", path, version)
	case h.Shard.Index < 1 || h.Shard.Index > h.Shard.Of:
		err = errors.New("invalid shard number")
	default:
		err = d.Decode(cmp.Or[any](result, &struct{}{}))
	}
	if err == nil {
		if _, err = d.Token(); err == io.EOF {
			return h, nil
		}
		err = cmp.Or(err, errors.New("data after the result"))
	}
	return h, fmt.Errorf("%s: the shard file is truncated or corrupt: %w", path, err)
}
