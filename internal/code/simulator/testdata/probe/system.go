package main

import (
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const page = 4096

// sized returns the descriptor of a new file of a size.
func sized(name string, size int64) int {
	fd := must(unix.Open(f(name), unix.O_CREAT|unix.O_RDWR, 0o644))
	must(0, unix.Ftruncate(fd, size))
	return fd
}

func mapped(fd, length, protection, flags int) []byte {
	return must(unix.Mmap(fd, 0, length, protection, flags))
}

func head(name string, n int) string { return string(must(os.ReadFile(f(name)))[:n]) }

func size(fd int) int64 {
	var s unix.Stat_t
	must(0, unix.Fstat(fd, &s))
	return s.Size
}

func probeStorage() {
	const readWrite = unix.PROT_READ | unix.PROT_WRITE
	p("mmap-sees-write", func() any {
		fd := sized("m1", page)
		m := mapped(fd, page, unix.PROT_READ, unix.MAP_SHARED)
		unix.Pwrite(fd, []byte("abc"), 1)
		return l(l(m[:5]), unix.Munmap(m))
	})
	p("mmap-huge-grows", func() any {
		fd := sized("m2", 0)
		m := mapped(fd, 1<<30, unix.PROT_READ, unix.MAP_SHARED)
		unix.Pwrite(fd, []byte("z"), 20<<20)
		defer unix.Munmap(m)
		return l(len(m), m[20<<20], m[5])
	})
	p("mmap-store", func() any {
		fd := sized("m3", 2*page)
		m := mapped(fd, 2*page, readWrite, unix.MAP_SHARED)
		copy(m, "abcd")
		unix.Pwrite(fd, []byte("X"), 1)
		before := head("m3", 4)
		m[3] = 'Y'
		after := string(m[:4])
		return l(before, after, unix.Msync(m, unix.MS_SYNC), unix.Munmap(m), head("m3", 4))
	})
	p("mmap-private", func() any {
		m := mapped(sized("m4", page), page, readWrite, unix.MAP_PRIVATE)
		m[0] = 1
		return l(unix.Munmap(m), []byte(head("m4", 1)))
	})
	p("mmap-truncate", func() any {
		fd := sized("m5", page)
		m := mapped(fd, page, readWrite, unix.MAP_SHARED)
		copy(m, "abcd")
		unix.Ftruncate(fd, 2)
		unix.Ftruncate(fd, page)
		return l(l(m[:4]), unix.Munmap(m))
	})
	p("mmap-offset-closed", func() any {
		fd := sized("m6", 2*page)
		m := must(unix.Mmap(fd, page, page, readWrite, unix.MAP_SHARED))
		unix.Close(fd)
		m[1] = 7
		return l(unix.Munmap(m), must(os.ReadFile(f("m6")))[page+1])
	})
	p("mmap-errors", func() any {
		fd := must(unix.Open(f("m1"), unix.O_RDONLY, 0))
		_, writable := unix.Mmap(fd, 0, page, readWrite, unix.MAP_SHARED)
		_, unaligned := unix.Mmap(fd, 1, page, unix.PROT_READ, unix.MAP_SHARED)
		return l(writable, unaligned)
	})
	p("mmap-anonymous", func() any {
		sum := 0
		for range 20 {
			m := mapped(-1, page, readWrite, unix.MAP_PRIVATE|unix.MAP_ANON)
			sum += int(m[9])
			m[9] = 1
			unix.Munmap(m)
		}
		return sum
	})
	p("fallocate", func() any {
		fd := sized("fa", 0)
		kept := l(unix.Fallocate(fd, unix.FALLOC_FL_KEEP_SIZE, 0, page), size(fd))
		return l(kept, unix.Fallocate(fd, 0, 10, page), size(fd), unix.Fallocate(fd, 0, 0, 0), unix.Fdatasync(fd))
	})
	p("punch-hole", func() any {
		fd := sized("ph", 0)
		unix.Write(fd, []byte("abcd"))
		return l(unix.Fallocate(fd, unix.FALLOC_FL_KEEP_SIZE|unix.FALLOC_FL_PUNCH_HOLE, 1, 2), []byte(head("ph", 4)))
	})
	lock := func(fd, command int, kind int16, start, length int64) error {
		return unix.FcntlFlock(uintptr(fd), command, &unix.Flock_t{Type: kind, Start: start, Len: length})
	}
	p("record-locks", func() any {
		a, b := sized("rl", 0), sized("rl", 0)
		return l(lock(a, unix.F_OFD_SETLK, unix.F_WRLCK, 0, 10), lock(b, unix.F_OFD_SETLK, unix.F_RDLCK, 9, 1),
			lock(b, unix.F_OFD_SETLK, unix.F_WRLCK, 10, 0), lock(a, unix.F_OFD_SETLK, unix.F_UNLCK, 4, 2),
			lock(b, unix.F_OFD_SETLK, unix.F_WRLCK, 4, 2), lock(b, unix.F_OFD_SETLK, unix.F_WRLCK, 4, 3))
	})
	p("posix-lock-close", func() any {
		a, b := sized("pl", 0), sized("pl", 0)
		held := l(lock(a, unix.F_SETLK, unix.F_WRLCK, 0, 0), lock(b, unix.F_SETLK, unix.F_WRLCK, 0, 0),
			lock(b, unix.F_OFD_SETLK, unix.F_WRLCK, 0, 0))
		unix.Close(sized("pl", 0))
		return l(held, lock(b, unix.F_OFD_SETLK, unix.F_WRLCK, 0, 0))
	})
	p("flock-waits", func() any {
		a, b := sized("fw", 0), sized("fw", 0)
		unix.Flock(a, unix.LOCK_EX)
		start := time.Now()
		time.AfterFunc(20*time.Millisecond, func() { unix.Close(a) })
		return l(unix.Flock(b, unix.LOCK_SH), time.Since(start) >= 20*time.Millisecond)
	})
	p("dup-shares-offset", func() any {
		a := sized("du", 0)
		unix.Write(must(unix.Dup(a)), []byte("ab"))
		return l(unix.Seek(a, 0, io.SeekCurrent))
	})
	p("vectors", func() any {
		fd, parts := sized("ve", 0), [][]byte{{0}, {0, 0}}
		unix.Writev(fd, [][]byte{[]byte("ab"), []byte("cd")})
		return l(must(unix.Preadv(fd, parts, 1)), parts)
	})
	p("symlinks", func() any {
		os.MkdirAll(f("s1/s2"), 0o755)
		os.Symlink("s1/s2", f("s3"))
		os.Symlink("loop", f("loop"))
		_, loop := os.Stat(f("loop"))
		return l(os.WriteFile(f("s3")+"/../in", nil, 0o644), must(os.Lstat(f("s1/in"))).Size(),
			must(os.Lstat(f("s3"))).Mode(), must(os.Readlink(f("s3"))), loop)
	})
	p("renameat2", func() any {
		os.WriteFile(f("x1"), []byte("1"), 0o644)
		os.WriteFile(f("x2"), []byte("2"), 0o644)
		rename := func(flags uint) error { return unix.Renameat2(unix.AT_FDCWD, f("x1"), unix.AT_FDCWD, f("x2"), flags) }
		return l(rename(unix.RENAME_NOREPLACE), rename(unix.RENAME_EXCHANGE), head("x1", 1))
	})
	p("rename-into-itself", func() any { return syscall.Rename(f("s1"), f("s1/s2/s1")) })
	p("statfs", func() any {
		var s unix.Statfs_t
		return l(unix.Statfs(dir, &s), s.Bavail > 0, s.Bavail <= s.Blocks, unix.Statfs(f("no"), &s))
	})
	p("bad-descriptor", func() any { return l(unix.Fsync(999), unix.Flock(999, unix.LOCK_EX), unix.Close(999)) })
}

func probeSystem() {
	p("platform", func() any { return runtime.GOOS })
	p("terminal", func() any {
		_, err := unix.IoctlGetTermios(2, unix.TCGETS)
		_, sizeErr := unix.IoctlGetWinsize(2, unix.TIOCGWINSZ)
		return l(err, sizeErr)
	})
	p("pipe-data", func() any {
		r, w, _ := os.Pipe()
		go func() {
			w.Write(make([]byte, 1<<20))
			w.Close()
		}()
		return l(io.Copy(io.Discard, r))
	})
	p("unix-data", func() any {
		listener := must(net.Listen("unix", f("u.sock")))
		a := must(net.Dial("unix", f("u.sock")))
		b := must(listener.Accept())
		sent := l(wr(a), rd(b), a.Close(), rd(b), a.RemoteAddr())
		listener.Close()
		_, err := net.Dial("unix", f("u.sock"))
		return l(sent, err)
	})
	p("blocking-socket", func() any {
		listener := must(net.Listen("tcp", "127.0.0.1:0"))
		go func() { wr(must(listener.Accept())) }()
		fd := must(unix.Socket(unix.AF_INET, unix.SOCK_STREAM, 0))
		to := &unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}, Port: listener.Addr().(*net.TCPAddr).Port}
		return l(unix.Connect(fd, to), must(unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, -1)),
			must(unix.Read(fd, make([]byte, 9))))
	})
	p("kill-0", func() any { return syscall.Kill(os.Getpid(), 0) })
	p("epoll", func() any {
		_, err := unix.EpollCreate1(0)
		return err
	})
	p("exec", func() any { return errors.Is(exec.Command(f("no")).Run(), os.ErrNotExist) })
}
