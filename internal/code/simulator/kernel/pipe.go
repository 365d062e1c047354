package kernel

import "molly/internal/code/simulator/errno"

// atomicWrite is PIPE_BUF: a write of this size is not split.
const atomicWrite = 4096

// A pipe is a bounded queue of bytes. Unix sockets use one in each direction.
type pipe struct {
	host               *Host
	capacity           int
	data               []byte
	noReader, noWriter bool
}

func (p *pipe) receive(buffer []byte, peek bool) result {
	if !p.readable() {
		return status(errno.EAGAIN)
	}
	n := copy(buffer, p.data)
	if !peek {
		p.data = p.data[n:]
		p.host.wakeAll()
	}
	return value(n)
}

func (p *pipe) send(data []byte) result {

	room := p.capacity - len(p.data)
	switch {
	case p.noReader || p.noWriter:
		return status(errno.EPIPE)
	case room < min(len(data), atomicWrite):
		return status(errno.EAGAIN)
	}
	data = data[:min(len(data), room)]
	p.data = append(p.data, data...)
	p.host.wakeAll()
	return value(len(data))
}

func (p *pipe) readable() bool { return len(p.data) > 0 || p.noWriter || p.noReader }
func (p *pipe) writable() bool {
	return p.capacity-len(p.data) >= atomicWrite || p.noReader || p.noWriter
}

func (p *pipe) shut(reader, writer bool) {
	p.noReader, p.noWriter = p.noReader || reader, p.noWriter || writer
	p.host.wakeAll()
}

// A pipeEnd is one descriptor of a pipe.
type pipeEnd struct {
	*pipe
	writes bool
}

func (e pipeEnd) read(buffer []byte) result { return e.receive(buffer, false) }
func (e pipeEnd) write(data []byte) result  { return e.send(data) }
func (e pipeEnd) buffered() int             { return len(e.data) }
func (e pipeEnd) close()                    { e.shut(!e.writes, e.writes) }

func (e pipeEnd) ready(write bool) bool {
	if e.writes {
		return write && e.writable()
	}
	return !write && e.readable()
}

func (k *Kernel) pipe2(a args) result {
	p, flags := &pipe{host: k.Host, capacity: 64 << 10}, a[1]&oNonblock
	return k.installPair(a[0], pipeEnd{p, false}, flags|oReadOnly, pipeEnd{p, true}, flags|oWriteOnly)
}

// installPair stores two new descriptors at an address.
func (k *Kernel) installPair(address uint64, a object, aFlags uint64, b object, bFlags uint64) result {
	out := k.memory(address, 8)
	first, second := k.install(a, aFlags, 0), k.install(b, bFlags, 0)
	if second.value < 0 {
		k.closeDescriptor(int(first.value))
		return second
	}
	order.PutUint32(out, uint32(first.value))
	order.PutUint32(out[4:], uint32(second.value))
	return value(0)
}
