package watch

import (
	"hash/crc32"
	"io"
	"os"
)

// checkedBytes limits the cost of a poll. A change beyond it shows only in the size and time.
const checkedBytes = 1 << 20

// state is what a read of a path would find.
type state struct {
	info     os.FileInfo // nil if the path leads to no file
	readable bool
	// checksum reveals an edit that keeps the size, within the resolution of the modification time.
	checksum uint32
}

func stateOf(path string) state {
	info, err := os.Stat(path)
	if err != nil {
		return state{}
	}
	s := state{info: info}
	if !s.isFile() {
		return s // reading a pipe would block, or take the text from the loader
	}
	file, err := os.Open(path)
	if err != nil {
		return s
	}
	defer file.Close()
	content := make([]byte, min(info.Size(), checkedBytes))
	n, _ := io.ReadFull(file, content) // a short read changes the checksum
	s.readable = true
	s.checksum = crc32.ChecksumIEEE(content[:n])
	return s
}

func (s state) isFile() bool { return s.info != nil && s.info.Mode().IsRegular() }

func (s state) equal(other state) bool {
	switch {
	case s.info == nil || other.info == nil:
		return s.info == nil && other.info == nil
	case !s.isFile() || !other.isFile():
		return s.info.Mode().Type() == other.info.Mode().Type()
	}
	return os.SameFile(s.info, other.info) &&
		s.info.Size() == other.info.Size() &&
		s.info.ModTime().Equal(other.info.ModTime()) &&
		s.readable == other.readable &&
		s.checksum == other.checksum
}
