// Command probe prints the results of file and socket operations, for a comparison of Linux with the
// simulator. Its argument is an empty directory.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"os/user"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"time"
)

var dir string
var port = regexp.MustCompile(`:\d{4,5}`)

func p(name string, f func() any) {
	done := make(chan any, 1)
	go func() {
		defer func() {
			if r := recover(); r != nil {
				done <- fmt.Sprint("PANIC ", r)
			}
		}()
		done <- f()
	}()
	var v any
	select {
	case v = <-done:
	case <-time.After(2 * time.Second):
		v = "HANG"
	}
	s := strings.ReplaceAll(fmt.Sprint(v), dir, "D")
	fmt.Fprintf(os.Stderr, "P %s: %s\n", name, port.ReplaceAllString(s, ":P"))
}
func l(a ...any) any { return fmt.Sprintf("%v", a) }
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
func pair() (*net.TCPConn, *net.TCPConn) {
	ln := must(net.Listen("tcp", "127.0.0.1:0"))
	defer ln.Close()
	c := must(net.Dial("tcp", ln.Addr().String()))
	return c.(*net.TCPConn), must(ln.Accept()).(*net.TCPConn)
}
func nap()               { time.Sleep(20 * time.Millisecond) }
func f(n string) string  { return filepath.Join(dir, n) }
func rd(c io.Reader) any { b := make([]byte, 16); n, err := c.Read(b); return l(string(b[:n]), err) }
func wr(c io.Writer) any { _, err := c.Write([]byte("x")); return err }

func main() {
	dir = os.Args[1]
	keep := must(net.Listen("tcp", "127.0.0.1:0"))
	defer keep.Close()
	closed := func() string { ln := must(net.Listen("tcp", "127.0.0.1:0")); ln.Close(); return ln.Addr().String() }
	p("refused.is", func() any { _, e := net.Dial("tcp", closed()); return errors.Is(e, syscall.ECONNREFUSED) })
	p("refused.text", func() any { _, e := net.Dial("tcp", closed()); return e })
	p("halfclose", func() any {
		a, b := pair()
		a.Write([]byte("hi"))
		a.CloseWrite()
		x, e := io.ReadAll(b)
		b.Write([]byte("yo"))
		b.Close()
		y, e2 := io.ReadAll(a)
		return l(string(x), e, string(y), e2)
	})
	p("write-after-closewrite", func() any { a, _ := pair(); a.CloseWrite(); e := wr(a).(error); return errors.Is(e, syscall.EPIPE) })
	p("closeread", func() any { a, b := pair(); a.CloseRead(); r := rd(a); return l(r, wr(b)) })
	p("closeread-wakes", func() any { a, b := pair(); defer b.Close(); go func() { nap(); a.CloseRead() }(); return rd(a) })
	p("close-wakes", func() any {
		a, b := pair()
		defer b.Close()
		go func() { nap(); a.Close() }()
		_, e := a.Read(make([]byte, 1))
		return errors.Is(e, net.ErrClosed)
	})
	p("closewrite-wakes-writer", func() any {
		a, b := pair()
		defer b.Close()
		go func() { time.Sleep(300 * time.Millisecond); a.CloseWrite() }()
		_, e := a.Write(make([]byte, 32<<20))
		return errors.Is(e, syscall.EPIPE)
	})
	p("write-to-closed", func() any {
		a, b := pair()
		b.Close()
		nap()
		x := wr(a)
		nap()
		return l(x, wr(a), rd(a))
	})
	p("close-unread", func() any {
		a, b := pair()
		wr(a)
		nap()
		b.Close()
		nap()
		return l(rd(a), rd(a), wr(a))
	})
	p("close-unread-write", func() any {
		a, b := pair()
		wr(a)
		nap()
		b.Close()
		nap()
		return l(wr(a), wr(a))
	})
	p("linger0", func() any { a, b := pair(); b.SetLinger(0); b.Close(); nap(); return rd(a) })
	p("deadline", func() any {
		a, b := pair()
		defer b.Close()
		a.SetReadDeadline(time.Now().Add(30 * time.Millisecond))
		_, e := a.Read(make([]byte, 1))
		return l(errors.Is(e, os.ErrDeadlineExceeded), e.(net.Error).Timeout())
	})
	p("wdeadline", func() any {
		a, b := pair()
		defer b.Close()
		a.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
		n, e := a.Write(make([]byte, 32<<20))
		return l(n > 0, errors.Is(e, os.ErrDeadlineExceeded))
	})
	p("write1M-unread", func() any {
		a, b := pair()
		defer b.Close()
		a.SetWriteDeadline(time.Now().Add(500 * time.Millisecond))
		n, e := a.Write(make([]byte, 1<<20))
		return l(n, e)
	})
	p("accept-deadline", func() any {
		ln := must(net.Listen("tcp", "127.0.0.1:0")).(*net.TCPListener)
		defer ln.Close()
		ln.SetDeadline(time.Now().Add(time.Millisecond))
		_, e := ln.Accept()
		return errors.Is(e, os.ErrDeadlineExceeded)
	})
	p("backlog-close", func() any {
		ln := must(net.Listen("tcp", "127.0.0.1:0"))
		c := must(net.Dial("tcp", ln.Addr().String()))
		ln.Close()
		nap()
		return rd(c)
	})
	p("inuse", func() any {
		_, e := net.Listen("tcp", keep.Addr().String())
		return l(errors.Is(e, syscall.EADDRINUSE), e)
	})
	p("two-addresses-one-port", func() any {
		_, pt, _ := net.SplitHostPort(keep.Addr().String())
		ln, e := net.Listen("tcp", "127.0.0.2:"+pt)
		if e == nil {
			ln.Close()
		}
		return e
	})
	p("v4+v6-one-port", func() any {
		_, pt, _ := net.SplitHostPort(keep.Addr().String())
		ln, e := net.Listen("tcp", "[::1]:"+pt)
		if e == nil {
			ln.Close()
		}
		return e
	})
	p("dial-other-address", func() any {
		_, pt, _ := net.SplitHostPort(keep.Addr().String())
		_, e := net.Dial("tcp", "127.0.0.2:"+pt)
		return e
	})
	p("v6-addr", func() any {
		ln, e := net.Listen("tcp", "[::1]:0")
		if e != nil {
			return e
		}
		defer ln.Close()
		return ln.Addr()
	})
	p("addrs", func() any {
		a, b := pair()
		return l(a.LocalAddr().String() == b.RemoteAddr().String(), a.RemoteAddr().String() == b.LocalAddr().String())
	})
	p("dial-localaddr", func() any {
		d := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 3)}}
		c, e := d.Dial("tcp", keep.Addr().String())
		if e != nil {
			return e
		}
		return c.LocalAddr()
	})
	p("ctx-cancel", func() any {
		ctx, c := context.WithCancel(context.Background())
		c()
		_, e := (&net.Dialer{}).DialContext(ctx, "tcp", keep.Addr().String())
		return errors.Is(e, context.Canceled)
	})
	p("buffers", func() any {
		a, b := pair()
		bs := net.Buffers{[]byte("a"), nil, []byte("b")}
		n, e := bs.WriteTo(a)
		nap()
		return l(n, e, rd(b))
	})
	p("connfile", func() any { a, _ := pair(); _, e := a.File(); return e })
	p("rawconn", func() any { a, _ := pair(); return must(a.SyscallConn()).Control(func(uintptr) {}) })
	p("peek", func() any {
		a, b := pair()
		b.Write([]byte("hi"))
		nap()
		must(a.SyscallConn()).Read(func(fd uintptr) bool { syscall.Recvfrom(int(fd), make([]byte, 1), 2); return true })
		return rd(a)
	})
	p("sendfile", func() any {
		a, b := pair()
		os.WriteFile(f("sf"), []byte("hello"), 0o644)
		n, e := io.Copy(a, must(os.Open(f("sf"))))
		nap()
		return l(n, e, rd(b))
	})
	p("lookup-localhost", func() any { a, e := net.LookupHost("localhost"); return l(len(a) > 0, e) })
	p("lookup-port", func() any { return l(net.LookupPort("tcp", "https")) })
	p("udp", func() any {
		u := must(net.ListenPacket("udp", "127.0.0.1:0"))
		c := must(net.Dial("udp", u.LocalAddr().String()))
		c.Write([]byte("hello"))
		c.Write(nil)
		c.Write([]byte("z"))
		b := make([]byte, 2)
		n, a, e := u.ReadFrom(b)
		n2, _, e2 := u.ReadFrom(b)
		return l(n, a.String() == c.LocalAddr().String(), e, n2, e2)
	})
	p("udp-trunc-flag", func() any {
		u := must(net.ListenPacket("udp", "127.0.0.1:0")).(*net.UDPConn)
		c := must(net.Dial("udp", u.LocalAddr().String()))
		c.Write([]byte("hello"))
		n, _, fl, _, e := u.ReadMsgUDP(make([]byte, 2), nil)
		return l(n, fl&0x20, e)
	})
	p("udp-addrport", func() any {
		u := must(net.ListenPacket("udp", "127.0.0.1:0")).(*net.UDPConn)
		c := must(net.Dial("udp", u.LocalAddr().String()))
		wr(c)
		_, a, e := u.ReadFromUDPAddrPort(make([]byte, 2))
		return l(a, e)
	})
	p("udp-refused", func() any {
		u := must(net.ListenPacket("udp", "127.0.0.1:0"))
		u.Close()
		c := must(net.Dial("udp", u.LocalAddr().String()))
		wr(c)
		nap()
		return wr(c)
	})
	p("unix", func() any { _, e := net.Listen("unix", f("s")); return e })

	p("enoent", func() any { _, e := os.Open(f("no")); return l(errors.Is(e, fs.ErrNotExist), e) })
	p("excl", func() any {
		os.WriteFile(f("a"), []byte("abc"), 0o644)
		_, e := os.OpenFile(f("a"), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
		return errors.Is(e, fs.ErrExist)
	})
	p("mode", func() any { return must(os.Stat(f("a"))).Mode() })
	p("dirmode", func() any { os.Mkdir(f("d"), 0o755); return must(os.Stat(f("d"))).Mode() })
	p("chmod", func() any {
		e := os.Chmod(f("a"), 0o444)
		defer os.Chmod(f("a"), 0o644)
		return l(e, must(os.Stat(f("a"))).Mode())
	})
	p("chtimes", func() any {
		t := time.Unix(1e9, 0)
		e := os.Chtimes(f("a"), t, t)
		return l(e, must(os.Stat(f("a"))).ModTime().Equal(t))
	})
	p("append", func() any {
		x := must(os.OpenFile(f("a"), os.O_APPEND|os.O_RDWR, 0))
		x.Seek(0, 0)
		wr(x)
		o, _ := x.Seek(0, 1)
		x.Truncate(1)
		wr(x)
		return l(o, string(must(os.ReadFile(f("a")))))
	})
	p("append-read", func() any { x := must(os.OpenFile(f("a"), os.O_APPEND|os.O_RDWR, 0)); return rd(x) })
	p("rdonly-write", func() any { return wr(must(os.Open(f("a")))) != nil })
	p("rdonly-create-write", func() any { x := must(os.OpenFile(f("rc"), os.O_CREATE, 0o644)); return wr(x) })
	p("rdonly-append-write", func() any { x := must(os.OpenFile(f("rc"), os.O_APPEND, 0o644)); return wr(x) })
	p("rdonly-create-append-write", func() any { x := must(os.OpenFile(f("rc"), os.O_CREATE|os.O_APPEND, 0o644)); return wr(x) })
	p("wronly-read", func() any { return rd(must(os.OpenFile(f("a"), os.O_WRONLY, 0))) })
	p("rdonly-truncate", func() any { return must(os.Open(f("a"))).Truncate(0) })
	p("sparse", func() any {
		x := must(os.Create(f("sp")))
		defer os.Remove(f("sp"))
		defer x.Close()
		return x.Truncate(1 << 30)
	})
	p("hole", func() any { x := must(os.Create(f("h"))); x.WriteAt([]byte("x"), 3); return must(os.ReadFile(f("h"))) })
	p("readat-eof", func() any { return l(must(os.Open(f("h"))).ReadAt(make([]byte, 9), 2)) })
	p("unlinked", func() any {
		x := must(os.Create(f("u")))
		os.Remove(f("u"))
		wr(x)
		e := x.Sync()
		x.Seek(0, 0)
		st, e2 := x.Stat()
		return l(e, rd(x), st.Size(), e2)
	})
	p("rename-open", func() any {
		x := must(os.Create(f("r1")))
		os.Rename(f("r1"), f("r2"))
		wr(x)
		return string(must(os.ReadFile(f("r2"))))
	})
	p("rename-dir-open", func() any {
		os.MkdirAll(f("rd/x"), 0o755)
		d := must(os.Open(f("rd")))
		os.Rename(f("rd"), f("rd2"))
		return l(d.Sync(), l(d.Readdirnames(0)))
	})
	p("rename-dir-open-readdir", func() any {
		os.MkdirAll(f("re/x"), 0o755)
		d := must(os.Open(f("re")))
		os.Rename(f("re"), f("re2"))
		es, e := d.Readdir(0)
		return l(len(es), e)
	})
	p("root-after-rename", func() any {
		os.MkdirAll(f("ro"), 0o755)
		r := must(os.OpenRoot(f("ro")))
		os.Rename(f("ro"), f("ro2"))
		return r.WriteFile("z", nil, 0o644)
	})
	p("rename-over-nonempty", func() any {
		os.MkdirAll(f("n1/x"), 0o755)
		os.MkdirAll(f("n2/x"), 0o755)
		return syscall.Rename(f("n1"), f("n2")) != nil
	})
	p("remove-nonempty", func() any {
		e := os.Remove(f("n1"))
		return l(errors.Is(e, syscall.ENOTEMPTY), errors.Is(e, fs.ErrExist))
	})
	p("removeall", func() any {
		for i := range 300 {
			os.WriteFile(f(fmt.Sprint("n1/x/file-with-a-long-name-", i)), nil, 0o644)
		}
		n := len(must(os.ReadDir(f("n1/x"))))
		e := os.RemoveAll(f("n1"))
		_, e2 := os.Stat(f("n1"))
		return l(n, e, e2 != nil)
	})
	p("readdir-rewind", func() any {
		d := must(os.Open(f("n2")))
		a, _ := d.Readdirnames(0)
		os.Mkdir(f("n2/y"), 0o755)
		d.Seek(0, 0)
		b, e := d.Readdirnames(0)
		return l(len(a), len(b), e)
	})
	p("readdir-order", func() any {
		os.Mkdir(f("o"), 0o755)
		for i := range 10 {
			os.WriteFile(f(fmt.Sprint("o/", i*7%10)), nil, 0o644)
		}
		n, _ := must(os.Open(f("o"))).Readdirnames(0)
		return strings.Join(n, "") == "0123456789"
	})
	p("notdir", func() any { _, e := os.Stat(f("a/b")); return errors.Is(e, syscall.ENOTDIR) })
	p("trailing-slash", func() any { _, e := os.Stat(f("a") + "/"); return e })
	p("dotdot-missing", func() any { _, e := os.Stat(dir + "/missing/../a"); return e })
	p("longname", func() any {
		e := os.WriteFile(f(strings.Repeat("x", 300)), nil, 0o644)
		return errors.Is(e, syscall.ENAMETOOLONG)
	})
	p("read-dir", func() any { _, e := os.ReadFile(f("d")); return errors.Is(e, syscall.EISDIR) })
	p("link", func() any {
		e := os.Link(f("a"), f("b"))
		return l(e, os.SameFile(must(os.Stat(f("a"))), must(os.Stat(f("b")))))
	})
	p("symlink", func() any { return os.Symlink("a", f("sl")) })
	p("evalsymlinks", func() any { return l(filepath.EvalSymlinks(f("a"))) })
	p("readlink-file", func() any { _, e := os.Readlink(f("a")); return errors.Is(e, syscall.EINVAL) })
	p("flock", func() any {
		a, b := must(os.Open(f("a"))), must(os.Open(f("a")))
		syscall.Flock(int(a.Fd()), syscall.LOCK_EX)
		defer a.Close()
		return syscall.Flock(int(b.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	})
	p("fd-then-io", func() any { a := must(os.Create(f("fd"))); a.Fd(); return l(wr(a), a.Sync()) })
	p("temp", func() any { _, e := os.CreateTemp(dir, "t"); _, e2 := os.MkdirTemp(dir, "t"); return l(e, e2) })
	p("chdir", func() any {
		e := os.Chdir(f("d"))
		w, _ := os.Getwd()
		os.WriteFile("rel", nil, 0o644)
		_, e2 := os.Stat(f("d/rel"))
		return l(e, w, e2)
	})
	p("truncate-path", func() any { e := os.Truncate(f("a"), 1); return l(e, must(os.Stat(f("a"))).Size()) })
	p("chown", func() any { return os.Chown(f("a"), os.Getuid(), os.Getgid()) })
	p("urandom", func() any {
		x, e := os.Open("/dev/urandom")
		if e == nil {
			x.Close()
		}
		return e
	})
	p("devnull-stat", func() any { _, e := os.Stat(os.DevNull); return e })
	p("devstderr", func() any { _, e := os.OpenFile("/dev/stderr", os.O_WRONLY|os.O_APPEND, 0); return e })
	p("stderr-sync", func() any { return os.Stderr.Sync() != nil })
	p("executable", func() any { _, e := os.Executable(); return e })
	p("user", func() any { _, e := user.Current(); return e })
	p("tz", func() any { _, e := time.LoadLocation("Europe/Paris"); return e })
	p("pipe", func() any { _, _, e := os.Pipe(); return e })
	p("now-distinct-across-write", func() any {
		a := time.Now().UnixNano()
		os.WriteFile(f("t"), []byte("x"), 0o644)
		return time.Now().UnixNano() != a
	})
	p("osync-takes-time", func() any {
		x := must(os.OpenFile(f("os"), os.O_CREATE|os.O_WRONLY|os.O_SYNC, 0o644))
		t := time.Now()
		wr(x)
		return time.Since(t) > 0
	})
	p("syscall-fsync-takes-time", func() any {
		x := must(os.Create(f("os")))
		wr(x)
		t := time.Now()
		syscall.Fsync(int(x.Fd()))
		return time.Since(t) > 0
	})
	p("sleep-overshoots", func() any { t := time.Now(); time.Sleep(time.Millisecond); return time.Since(t) > time.Millisecond })
	p("short-sleep", func() any {
		t := time.Now()
		time.Sleep(10 * time.Microsecond)
		return time.Since(t) < 5*time.Millisecond
	})
	p("finalizer", func() any {
		c := make(chan bool, 1)
		runtime.SetFinalizer(new([64]byte), func(*[64]byte) { c <- true })
		runtime.GC()
		return <-c
	})
	p("pid", func() any { return os.Getpid() == 3 })
	probeStorage()
	probeSystem()
	fmt.Fprintln(os.Stderr, "P end")
	if os.Getenv("MOLLY_DATA") != "" {
		time.Sleep(time.Hour)
	}
}
