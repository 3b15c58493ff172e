package labrpc

import (
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"

	"github.com/mcheck/mcheck/simnet"
)

// Server receives requests for its services.
type Server struct {
	services map[string]*Service
	forward  Fdispatch // if set, serves all calls
	count    atomic.Int64
}

// MakeServer returns a server without services.
func MakeServer() *Server { return &Server{services: map[string]*Service{}} }

// AddService lets a server serve calls of svc, too.
func (rs *Server) AddService(svc *Service) { rs.services[svc.name] = svc }

// GetCount returns how many requests have arrived.
func (rs *Server) GetCount() int {
	if rs == nil {
		return 0
	}
	return int(rs.count.Load())
}

// Service is an object whose methods can be called.
type Service struct {
	name    string
	methods map[string]reflect.Value
}

// MakeService returns a service of all methods of rcvr that take arguments and a
// pointer to a reply. It has the name of rcvr's type.
func MakeService(rcvr any) *Service {
	v := reflect.ValueOf(rcvr)
	svc := &Service{name: reflect.Indirect(v).Type().Name(), methods: map[string]reflect.Value{}}
	for i := range v.NumMethod() {
		m := v.Method(i)
		if t := m.Type(); t.NumIn() == 2 && t.In(1).Kind() == reflect.Pointer {
			svc.methods[v.Type().Method(i).Name] = m
		}
	}
	return svc
}

// method returns the method that serves svcMeth.
func (rs *Server) method(svcMeth string) reflect.Value {
	name, method, _ := strings.Cut(svcMeth, ".")
	svc := rs.services[name]
	if svc == nil {
		panic(fmt.Sprintf("labrpc: call to %s, but the server has no service %s", svcMeth, name))
	}
	f, ok := svc.methods[method]
	if !ok {
		panic(fmt.Sprintf("labrpc: call to %s matches no method; expected func (%s) %s(args, *reply)", svcMeth, name, method))
	}
	return f
}

// newValue returns a pointer to a new value for arguments of type t, which may be a pointer
// itself.
func newValue(t reflect.Type) reflect.Value {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return reflect.New(t)
}

// dispatch lets the method that svcMeth names serve a request, and returns a pointer to
// its reply.
func (rs *Server) dispatch(svcMeth string, request reflect.Value) reflect.Value {
	rs.count.Add(1)
	f := rs.method(svcMeth)
	want, args := f.Type().In(0), request
	if args.Type().Elem() != newValue(want).Type().Elem() {
		args = newValue(want)
		convey(request, args)
	}
	if want.Kind() != reflect.Pointer {
		args = args.Elem()
	}
	reply := reflect.New(f.Type().In(1).Elem())
	for _, result := range f.Call([]reflect.Value{args, reply}) { // a changed labrpc may allow results
		if result.Type() != reflect.TypeFor[error]() || !result.IsNil() {
			panic(fmt.Sprintf("%s returned %v, and the course's labrpc defines no meaning for that", svcMeth, result))
		}
	}
	sent := reflect.New(reply.Type().Elem())
	convey(reply, sent) // the method's goroutines may go on writing to reply
	return sent
}

// AddServer lets a server receive requests.
func (rn *Network) AddServer(servername any, rs *Server) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	id := rn.id(servername)
	if hosted := rn.hosted[id]; hosted != nil {
		rs = hosted
		delete(rn.hosted, id)
	}
	rn.servers[servername] = rs
	if rn.lives[id] == nil {
		rn.lives[id] = rn.sim.Start(id)
	}
	rs.Serve(rn.lives[id])
}

// Serve lets a server receive what is sent to node.
func (rs *Server) Serve(node *simnet.Node) {
	node.Handle(func(_ int, svcMeth string, request any) any {
		if b, ok := request.([]byte); ok {
			reply, _ := rs.forward(svcMeth, b)
			return reply
		}
		return rs.dispatch(svcMeth, request.(reflect.Value))
	})
}

// DeleteServer crashes a server.
func (rn *Network) DeleteServer(servername any) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	delete(rn.servers, servername)
	id := rn.id(servername)
	delete(rn.lives, id)
	rn.sim.Crash(id)
}
