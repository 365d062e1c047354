package shardfile

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"sync"

	"molly/internal/base/shell"
)

// Campaign is everything that the shards of one campaign must agree on.
type Campaign struct {
	Command  string
	Runs     int // in all shards; 0 for test
	Settings json.RawMessage
	Versions Versions
}

// ID returns a hash of the campaign.
func (c Campaign) ID() string {
	text := fmt.Appendf(nil, "%q %d %q %q", c.Command, c.Runs, c.Settings, c.Versions)
	return fmt.Sprintf("%.16x", sha256.Sum256(text))
}

// difference names the first field in which two campaigns differ.
func (c Campaign) difference(other Campaign) string {
	var trees [2]any
	for i, c := range []Campaign{c, other} {
		text, _ := json.Marshal(c) // it was read from JSON
		_ = json.Unmarshal(text, &trees[i])
	}
	return difference("a setting", trees[0], trees[1])
}

func difference(name string, a, b any) string {
	x, _ := a.(map[string]any)
	y, _ := b.(map[string]any)
	for _, key := range append(slices.Sorted(maps.Keys(x)), slices.Sorted(maps.Keys(y))...) {
		if !reflect.DeepEqual(x[key], y[key]) {
			return difference(key, x[key], y[key])
		}
	}
	text := fmt.Sprintf("%s is %.100s, not %.100s", name, fmt.Sprint(a), fmt.Sprint(b))
	return strings.ReplaceAll(text, "<nil>", "unset")
}

// Versions has a checksum for each part of a target. It guards against mistakes, not forgery.
type Versions map[string]string

var executableChecksum = sync.OnceValue(func() string {
	path, _ := os.Executable() // an unreadable executable matches no readable one
	return checksum(path)
})

// VersionsOf covers the running executable, MOLLY_TARGET_VERSION, and the files named in words.
// A word may itself be a command line, or have the form NAME=WORD.
func VersionsOf(words ...string) Versions {
	v := Versions{"the executable's checksum": executableChecksum()}
	if value := os.Getenv("MOLLY_TARGET_VERSION"); value != "" {
		v["MOLLY_TARGET_VERSION"] = value
	}
	v.addFiles(words...)
	return v
}

// AddSource covers the text of a loaded Dedalus program, which includes other files.
func (v Versions) AddSource(name, text string) {
	v["the checksum of program "+name] = fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(text)))
}

func (v Versions) addFiles(words ...string) {
	for _, word := range words {
		if sum := checksum(word); sum != "" {
			v["the checksum of "+word] = sum
		} else if parts, _ := shell.Split(word); len(parts) > 0 && len(parts[0]) < len(word) {
			v.addFiles(parts...)
		} else if _, value, ok := strings.Cut(word, "="); ok {
			v.addFiles(value)
		}
	}
}

// checksum returns "" unless path is a readable regular file. A CRC is used because every shard
// reads the whole executable.
func checksum(path string) string {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()
	h := crc32.NewIEEE()
	if _, err := io.Copy(h, file); err != nil {
		return ""
	}
	return fmt.Sprintf("%08x", h.Sum32())
}
