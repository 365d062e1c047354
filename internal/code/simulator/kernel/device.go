package kernel

import (
	"io"
	"io/fs"
	"strings"

	"molly/internal/code/simulator/disk"
	"molly/internal/code/simulator/errno"
)

const deviceMode = fs.ModeDevice | fs.ModeCharDevice | 0o666

func installDevices(d *disk.Disk) {
	for name := range strings.FieldsSeq("null zero random urandom stdout stderr molly") {
		if n := d.Install("/dev/"+name, ""); n != nil {
			n.Mode, n.Target = deviceMode, name
		}
	}
}

// A device is an open character device.
type device struct {
	kernel *Kernel
	inode  *disk.Inode
}

func (d device) read(buffer []byte) result {
	switch d.inode.Target {
	case "zero":
		clear(buffer)
	case "random", "urandom":
		_, _ = d.kernel.guest.Entropy().Read(buffer) // it does not fail
	default:
		return value(0)
	}
	return value(len(buffer))
}

func (d device) write(data []byte) result {
	w := io.Discard
	switch d.inode.Target {
	case "stdout":
		w = d.kernel.guest.Output(1)
	case "stderr":
		w = d.kernel.guest.Output(2)
	case "molly":
		w = d.kernel.Properties
	}
	n, _ := w.Write(data) // the devices do not fail
	return value(n)
}

func (device) ready(bool) bool { return true }
func (device) close()          {}

// A stream is standard input, output or error. To the program it is a pipe.
type stream struct {
	kernel *Kernel
	number int
}

func (s stream) read(buffer []byte) result {
	if s.buffered() == 0 {
		return status(errno.EAGAIN)
	}
	return value(s.kernel.guest.ReadInput(buffer))
}

func (s stream) write(data []byte) result {
	n, _ := s.kernel.guest.Output(s.number).Write(data) // the streams do not fail
	return value(n)
}

func (s stream) buffered() int         { return s.kernel.guest.Buffered() }
func (s stream) ready(write bool) bool { return write || s.buffered() > 0 }
func (stream) close()                  {}
