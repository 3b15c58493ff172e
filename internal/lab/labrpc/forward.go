package labrpc

import (
	"bytes"
	"encoding/gob"
	"fmt"
)

// Since 2026 the course's tests start each server as a process, and hand encoded calls from
// one network to another. These functions are what its packages need to compile and to do so.

// Fcall passes an encoded call on, by the name of its end, and returns the encoded reply.
type Fcall func(endname, svcMeth string, args []byte) ([]byte, bool)

// Fdispatch lets a server elsewhere serve an encoded call.
type Fdispatch func(svcMeth string, args []byte) ([]byte, bool)

// Marshall encodes arguments or a reply.
func Marshall(v any) []byte {
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(v); err != nil {
		panic(fmt.Sprintf("labrpc: %T cannot be sent: %v", v, err))
	}
	return b.Bytes()
}

// Unmarshall decodes what Marshall has encoded.
func Unmarshall(b []byte, v any) {
	if err := gob.NewDecoder(bytes.NewReader(b)).Decode(v); err != nil {
		panic(fmt.Sprintf("labrpc: %T cannot be received: %v", v, err))
	}
}

// SetCall lets all calls of an end go through f.
func (e *ClientEnd) SetCall(f Fcall) { e.forward = f }

// LookupEnd returns the end of that name.
func (rn *Network) LookupEnd(endname any) *ClientEnd {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	return rn.ends[endname]
}

// Host makes the next AddServer for the server to which e leads add rs, instead of one that forwards to a process.
// The course's package has no such method.
func (rn *Network) Host(e *ClientEnd, rs *Server) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	if rn.hosted == nil {
		rn.hosted = map[int]*Server{}
	}
	rn.hosted[e.to] = rs
}

// Forward sends an encoded call.
func (e *ClientEnd) Forward(svcMeth string, args []byte) ([]byte, bool) {
	reply, ok := e.client().Call(e.to, svcMeth, args)
	b, _ := reply.([]byte)
	return b, ok && b != nil
}

// SetDispatch lets a server pass all calls on to f.
func (rs *Server) SetDispatch(f Fdispatch) { rs.forward = f }

// Dispatch serves an encoded call.
func (rs *Server) Dispatch(_, svcMeth, _ string, args []byte) ([]byte, bool) {
	f := rs.method(svcMeth)
	request := newValue(f.Type().In(0))
	Unmarshall(args, request.Interface())
	return Marshall(rs.dispatch(svcMeth, request).Interface()), true
}
