package node

import (
	"encoding/binary"
	"fmt"
	"strconv"
)

// ID identifies an event, a message or a timer by its causal history.
//
// A message's ID is a hash of the sending event's ID, the receiver, the type, and its index among
// that event's messages with the same receiver and type. A timer's ID is similar. A delivery or
// firing has the ID of its item. An external event's ID is a hash of its content and its index
// among identical events. IDs thus depend neither on unrelated events nor on message bodies.
//
// The zero ID is invalid.
type ID uint64

// String returns 16 hexadecimal digits. JSON uses the same form, because its numbers cannot hold 64
// bits.
func (id ID) String() string { return fmt.Sprintf("%016x", uint64(id)) }

// MarshalText returns the form of String.
func (id ID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// UnmarshalText parses the form of String.
func (id *ID) UnmarshalText(text []byte) error {
	n, err := strconv.ParseUint(string(text), 16, 64)
	if err != nil || len(text) != 16 {
		return fmt.Errorf("invalid event ID %.40q: expected 16 hexadecimal digits", text)
	}
	*id = ID(n)
	return nil
}

// Hash returns a hash that is the same in every process: FNV-1a with the MurmurHash3 finalizer.
func Hash(b []byte) uint64 {
	h := uint64(14695981039346656037)
	for _, c := range b {
		h = (h ^ uint64(c)) * 1099511628211
	}
	return scramble(h)
}

// HashString is Hash of the bytes of a string.
func HashString(s string) uint64 {
	h := uint64(14695981039346656037)
	for i := 0; i < len(s); i++ {
		h = (h ^ uint64(s[i])) * 1099511628211
	}
	return scramble(h)
}

// Combine hashes a sequence of numbers.
func Combine(parts ...uint64) uint64 {
	h := uint64(0x9e3779b97f4a7c15)
	for _, p := range parts {
		h = scramble(h*0xff51afd7ed558ccd + p)
	}
	return h
}

func scramble(h uint64) uint64 {
	h ^= h >> 33
	h *= 0xff51afd7ed558ccd
	h ^= h >> 33
	h *= 0xc4ceb9fe1a85ec53
	return h ^ h>>33
}

// hashID hashes numbers to a non-zero ID.
func hashID(parts ...uint64) ID { return ID(max(1, Combine(parts...))) }

// Digest combines hashes, for nodes that keep one per part of their state.
func Digest(parts []uint64) uint64 {
	b := make([]byte, 0, 8*len(parts))
	for _, p := range parts {
		b = binary.LittleEndian.AppendUint64(b, p)
	}
	return Hash(b)
}
