package inside

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// A Store is a key-value lab, by the functions that the course prescribes. Their types depend on the year.
type Store struct {
	Server, Clerk any

	// A sharded store has a controller. Until 2024 it is a replicated service with a clerk. Since 2025 it is a client
	// of a plain server, and Config returns an empty configuration.
	ControlServer, Controller, Config any
}

// KeyValue is the lab whose random runs replace those of its Raft, or nil.
var KeyValue *Store

// The nodes of a sharded store are its groups, and then the controller's servers, which have no faults in the course.
const groupSize, maxGroups, controlNode = 3, 3, groupSize * maxGroups

func parameters(f any) int { return reflect.TypeOf(f).NumIn() }

func (s *Store) sharded() bool { return s.Controller != nil }

// versioned reports whether the lab is that of 2025 or later.
func (s *Store) versioned() bool { return reflect.TypeOf(s.Clerk).In(0).Elem().Name() == "Clnt" }

func (s *Store) replicated() bool {
	t := reflect.TypeOf(s.Server)
	return t.NumIn() > 0 && t.In(t.NumIn()-1).Kind() != reflect.Pointer
}

func (s *Store) gid(group int) int {
	switch {
	case !s.sharded():
		return 0
	case s.versioned():
		return 1 + group
	}
	return 100 + group
}

// serverNames returns the course's names of the first n servers of a group.
func serverNames(gid, n int) (all []string) {
	for i := range n {
		all = append(all, fmt.Sprintf("server-%d-%d", gid, i))
	}
	return all
}

// ids returns the numbers of the servers by name.
func (s *Store) ids(nodes int) map[any]int {
	ids := map[any]int{}
	for id, name := range serverNames(0, nodes) {
		ids[name] = id
	}
	if s.sharded() {
		ids = map[any]int{serverNames(0, 1)[0]: controlNode}
		for id := range controlNode {
			ids[serverNames(s.gid(id/groupSize), groupSize)[id%groupSize]] = id
		}
	}
	return ids
}

// invoke calls a function with arguments converted to its parameters. Nil stands for a pointer to a zero value.
func invoke(f any, args ...any) []reflect.Value {
	v, ok := f.(reflect.Value)
	if !ok {
		v = reflect.ValueOf(f)
	}
	var in []reflect.Value
	for i, arg := range args {
		if t := v.Type().In(i); arg == nil {
			in = append(in, reflect.New(t.Elem()))
		} else {
			in = append(in, reflect.ValueOf(arg).Convert(t))
		}
	}
	return v.Call(in)
}

func exposed(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
}

// client returns a tester.Clnt for a function whose first parameter is one.
func (s *Store) client(f any, node *simnet.Node, nodes int) any {
	c := reflect.New(reflect.TypeOf(f).In(0).Elem())
	for i := range c.Elem().NumField() {
		switch field := exposed(c.Elem().Field(i)); {
		case field.Kind() == reflect.Map:
			field.Set(reflect.MakeMap(field.Type()))
		case field.Type() == reflect.TypeFor[*labrpc.Network]():
			field.Set(reflect.ValueOf(labrpc.Dialer(node, s.ids(nodes))))
		}
	}
	return c.Interface()
}

func endsOf(node *simnet.Node, first, n int) []*labrpc.ClientEnd {
	return labrpc.Ends(node, first+n)[first:]
}

func (s *Store) makeEnd(node *simnet.Node) func(string) *labrpc.ClientEnd {
	ids := s.ids(0)
	return func(name string) *labrpc.ClientEnd {
		id, ok := ids[name]
		if !ok {
			id = controlNode + groupSize // nobody
		}
		return endsOf(node, id, 1)[0]
	}
}

// start starts a server, and returns its services: the first is the server itself.
func (s *Store) start(node *simnet.Node, nodes int, disk any, maxState int) (services []any) {
	f, me, size := s.Server, node.ID(), nodes
	if s.sharded() {
		me, size = me%groupSize, groupSize
	}
	ends, gid := endsOf(node, node.ID()-me, size), s.gid(node.ID()/groupSize)
	var args []any
	switch control := s.sharded() && node.ID() >= controlNode; {
	case s.versioned() && (control || !s.replicated()):
		if control {
			f = s.ControlServer
		}
		args = []any{nil, ends[:1], 0, 0, nil}[5-parameters(f):] // the first parameter is that of 2026
	case control:
		f, args = s.ControlServer, []any{ends, me, disk}
	case s.versioned():
		args = []any{ends, gid, me, disk, maxState}
	case s.sharded():
		args = []any{ends, me, disk, maxState, gid, endsOf(node, controlNode, groupSize), s.makeEnd(node)}
	case s.replicated():
		args = []any{ends, me, disk, maxState}
	}
	server := invoke(f, args...)[0]
	if server.Kind() == reflect.Slice {
		for i := range server.Len() {
			services = append(services, server.Index(i).Interface())
		}
		return services
	}
	if len(args) == 0 {
		return []any{server.Interface()}
	}
	rf := server.Elem().FieldByName("rf")
	if !rf.IsValid() {
		panic("the server has no field rf, in which the course's tester expects its Raft")
	}
	return []any{server.Interface(), exposed(rf).Interface()}
}

func (s *Store) controller(node *simnet.Node) reflect.Value {
	if s.versioned() {
		return invoke(s.Controller, s.client(s.Controller, node, 0))[0]
	}
	return invoke(s.Controller, endsOf(node, controlNode, groupSize))[0]
}

func (s *Store) clerk(node *simnet.Node, nodes int) reflect.Value {
	var args []any
	switch {
	case s.versioned() && s.sharded():
		args = []any{s.client(s.Clerk, node, nodes), s.controller(node).Interface()}
	case s.versioned() && s.replicated():
		args = []any{s.client(s.Clerk, node, nodes), serverNames(0, nodes)}
	case s.versioned():
		args = []any{s.client(s.Clerk, node, nodes), serverNames(0, 1)[0]}
	case s.sharded():
		args = []any{endsOf(node, controlNode, groupSize), s.makeEnd(node)}
	case s.replicated():
		args = []any{endsOf(node, 0, nodes)}
	default:
		args = []any{endsOf(node, 0, 1)[0]}
	}
	return invoke(s.Clerk, args...)[0]
}

// perform lets a clerk do an operation, and returns it with its response.
func perform(clerk reflect.Value, o task.Operation) task.Operation {
	switch {
	case o.Kind == task.Get:
		out := invoke(clerk.MethodByName("Get"), o.Key)
		o.Output = out[0].String()
		if o.Versioned {
			o.Err = out[2].String()
		}
		if o.Err == "OK" {
			o.Version = out[1].Uint()
		}
	case o.Versioned:
		o.Err = invoke(clerk.MethodByName("Put"), o.Key, o.Input, o.Version)[0].String()
	case o.Kind == task.Put:
		invoke(clerk.MethodByName("Put"), o.Key, o.Input)
	case o.Kind == task.AppendAndGet:
		o.Output = invoke(clerk.MethodByName("Append"), o.Key, o.Input)[0].String()
	default:
		invoke(clerk.MethodByName("Append"), o.Key, o.Input)
	}
	return o
}

// reconfigure lets a group join or leave, given the members before. It reports whether the change is complete.
func (s *Store) reconfigure(controller reflect.Value, members []int, group int) bool {
	gid, leaves := s.gid(group), slices.Contains(members, group)
	if !s.versioned() {
		if leaves {
			invoke(controller.MethodByName("Leave"), []int{gid})
		} else {
			invoke(controller.MethodByName("Join"), map[int][]string{gid: serverNames(gid, groupSize)})
		}
		return true
	}
	query := func() reflect.Value { return invoke(controller.MethodByName("Query"))[0] }
	config, store := invoke(s.Config)[0], "InitConfig"
	if len(members) > 0 {
		config, store = invoke(query().MethodByName("Copy"))[0], "ChangeConfigTo"
	}
	change := config.MethodByName("JoinBalance")
	arg := reflect.MakeMap(change.Type().In(0))
	id := reflect.ValueOf(gid).Convert(arg.Type().Key())
	arg.SetMapIndex(id, reflect.ValueOf(serverNames(gid, groupSize)))
	if leaves {
		change = config.MethodByName("LeaveBalance")
		arg = reflect.Append(reflect.Zero(change.Type().In(0)), id)
	}
	invoke(change, arg.Interface())
	invoke(controller.MethodByName(store), config.Interface())
	return invoke(query().MethodByName("IsMember"), gid)[0].Bool() != leaves
}
