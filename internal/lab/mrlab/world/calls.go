package world

import (
	"bytes"
	"encoding/gob"
	"io"
	"net"
	"net/rpc"
	"reflect"
	"strings"
	"syscall"
	"time"
)

//revive:disable:exported,var-naming The replacements have the names and the contracts of what they replace.

// Calls go through the real client and server of net/rpc, and through gob. Only their codecs are ours.

// A message is a request or a reply.
type message struct {
	method, err string
	seq         uint64
	body        []byte
	event       int
	request     *message // of a reply
	heartbeat   bool     // the caller was in the middle of an operation
}

func encode(v any) ([]byte, error) {
	var b bytes.Buffer
	err := gob.NewEncoder(&b).Encode(v)
	return b.Bytes(), err
}

func (m *message) decode(v any) error {
	if v == nil {
		return nil
	}
	return gob.NewDecoder(bytes.NewReader(m.body)).Decode(v)
}

func (c *conn) send(to chan *message, m *message) error {
	if c.client.sockets[c] {
		select {
		case to <- m:
			return nil
		case <-c.closed:
		}
	}
	return &net.OpError{Op: "write", Net: c.server.address.Network(), Err: syscall.EPIPE}
}

// polls describes the calls of a process since it last did any work.
type polls struct {
	seen           map[string]bool // requests with their replies
	calls, repeats int
	last           time.Time
}

// pace slows down a process that polls without sleeping, which would otherwise take most of the real time of a run.
func (p *process) pace() {
	if n := max(p.polls.repeats-8, p.polls.calls-500); n > 0 {
		if pause := time.Millisecond<<min(n, 8) - time.Since(p.polls.last); pause > 0 {
			p.spend(pause)
		}
	}
	p.polls.last = time.Now()
}

// A clientCodec is the caller's end of a connection.
type clientCodec struct {
	*conn
	reply *message
}

func (c *clientCodec) WriteRequest(r *rpc.Request, args any) error {
	body, err := encode(args)
	if err != nil {
		return err
	}
	p, name := current(), r.ServiceMethod[strings.LastIndex(r.ServiceMethod, ".")+1:]
	p.await()
	m := &message{method: r.ServiceMethod, seq: r.Seq, body: body, heartbeat: p.busy > 0}
	a := p.attempt
	if a != nil && !m.heartbeat {
		p.busy++
		p.suffer(opReport, "calls "+name)
		p.busy--
	}
	p.pace()
	p.spend(400 * time.Microsecond)
	m.event = p.record("calls %s%s", name, p.w.show(args))
	p.w.events[m.event].method = name
	if a != nil && !m.heartbeat {
		p.report(a, m.event)
	}
	return c.send(c.requests, m)
}

func (c *clientCodec) ReadResponseHeader(r *rpc.Response) error {
	m, ok := receive(c.replies, c.closed)
	if !ok {
		return io.EOF
	}
	p := c.client
	p.spend(200 * time.Microsecond)
	if !m.request.heartbeat {
		p.answer = m.event
	}
	if p.polls.seen == nil {
		p.polls.seen = map[string]bool{}
	}
	exchange := m.method + string(m.request.body) + string(m.body)
	if p.polls.calls++; p.polls.seen[exchange] {
		p.polls.repeats++
	} else {
		p.polls.repeats = 0
	}
	p.polls.seen[exchange] = true
	c.reply, r.ServiceMethod, r.Seq, r.Error = m, m.method, m.seq, m.err
	return nil
}

func (c *clientCodec) ReadResponseBody(reply any) error { return c.reply.decode(reply) }

// connOf returns a connection that the lab has from NetDial or Accept.
func connOf(rw io.ReadWriteCloser) *conn {
	c, ok := rw.(*conn)
	if !ok {
		_ = rawUse() // does not return
	}
	return c
}

func RpcNewClient(rw io.ReadWriteCloser) *rpc.Client {
	return rpc.NewClientWithCodec(&clientCodec{conn: connOf(rw)})
}

func RpcDial(network, address string) (*rpc.Client, error) {
	c, err := NetDial(network, address)
	if err != nil {
		return nil, err
	}
	return RpcNewClient(c), nil
}

func RpcDialHTTP(network, address string) (*rpc.Client, error) { return RpcDial(network, address) }
func RpcDialHTTPPath(network, address, _ string) (*rpc.Client, error) {
	return RpcDial(network, address)
}

// An RpcServer is an rpc.Server for simulated connections.
type RpcServer struct {
	real     rpc.Server
	services map[string]reflect.Type
}

func RpcNewServer() *RpcServer { return &RpcServer{services: map[string]reflect.Type{}} }

func (s *RpcServer) Register(receiver any) error {
	s.services[reflect.Indirect(reflect.ValueOf(receiver)).Type().Name()] = reflect.TypeOf(receiver)
	return s.real.Register(receiver)
}

func (s *RpcServer) RegisterName(name string, receiver any) error {
	s.services[name] = reflect.TypeOf(receiver)
	return s.real.RegisterName(name, receiver)
}

func (s *RpcServer) HandleHTTP(_, _ string) { current().overHTTP = s }

func (s *RpcServer) Accept(l net.Listener) {
	for c, err := l.Accept(); err == nil; c, err = l.Accept() {
		go s.ServeConn(c)
	}
}

func (s *RpcServer) ServeConn(rw io.ReadWriteCloser) {
	c := connOf(rw)
	for m, ok := receive(c.requests, c.closed); ok; m, ok = receive(c.requests, c.closed) {
		go func(m *message) {
			defer catch()
			w := c.client.w
			w.unanswered[m.event] = c.server.owner
			_ = s.real.ServeRequest(&serverCodec{c, s, m}) // the caller is told of an error
			delete(w.unanswered, m.event)
		}(m)
	}
}

// A serverCodec is the server's end of a connection, for one request.
type serverCodec struct {
	*conn
	by      *RpcServer
	request *message
}

func (c *serverCodec) ReadRequestHeader(r *rpc.Request) error {
	r.ServiceMethod, r.Seq = c.request.method, c.request.seq
	return nil
}

func (c *serverCodec) ReadRequestBody(args any) error { return c.request.decode(args) }

func (c *serverCodec) WriteResponse(r *rpc.Response, reply any) error {
	p := c.server.owner
	p.await()
	body, err := encode(reply)
	text := p.w.show(reply)
	if err != nil {
		text = "nothing, because of " + err.Error()
	} else if r.Error != "" {
		text = "the error " + r.Error
	}
	m := &message{method: r.ServiceMethod, err: r.Error, seq: r.Seq, body: body, request: c.request}
	m.event = p.record("replies to %s with %s", c.client.name, text)
	p.w.events[m.event].request, p.w.events[c.request.event].reply = c.request.event, m.event
	service, name, _ := strings.Cut(m.method, ".")
	p.w.placeAt(m.event, c.by.services[service], name)
	if err != nil {
		c.hangUp()
		return err
	}
	return c.send(c.replies, m)
}

func RpcRegister(receiver any) error { return current().server.Register(receiver) }
func RpcRegisterName(name string, receiver any) error {
	return current().server.RegisterName(name, receiver)
}
func RpcHandleHTTP()                     { current().server.HandleHTTP("", "") }
func RpcAccept(l net.Listener)           { current().server.Accept(l) }
func RpcServeConn(rw io.ReadWriteCloser) { current().server.ServeConn(rw) }

func HttpServe(l net.Listener, handler any) error {
	for {
		c, err := l.Accept()
		if err != nil {
			return err
		}
		s, _ := handler.(*RpcServer)
		if handler == nil {
			s = current().overHTTP
		}
		if s == nil {
			refuse("the lab serves HTTP without rpc.HandleHTTP, which mcheck does not simulate")
		}
		go s.ServeConn(c)
	}
}

func HttpListenAndServe(address string, handler any) error {
	l, err := NetListen("tcp", address)
	if err != nil {
		return err
	}
	return HttpServe(l, handler)
}
