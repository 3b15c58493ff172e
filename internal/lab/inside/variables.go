package inside

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/simnet"
)

// A story shows the variables of the student's own servers. They are read by reflection
// while no server runs, for all of them share one thread.

// maxItems is how long a slice may be to be shown item by item.
const maxItems = 300

// shown are the variables of Figure 2, State, and the role, in lower case: others, such as
// times and counters, change all the time and explain nothing.
var shown = []string{
	"currentterm", "term", "votedfor", "voted", "votefor", "log", "logs", "entries", "commitindex", "committedindex", "lastapplied",
	"nextindex", "matchindex", "state", "role", "status", "lastincludedindex", "lastincludedterm",
	"curterm", "votedto", "voteto", "vote", "logentries", "commit", "committed", "commitidx", "applied", "matchidx",
	"isleader", "identity", "currentstate", "currentrole", "raftstate", "raftlog", "commitlength", "lastappliedindex",
	"currterm", "applyindex", "appliedindex", "highestcommittedindex", "highestappliedindex",
	"lastincludeindex", "snapshotindex", "snapshotlastindex", "lastsnapshotindex",
}

// recorded has the variables of each server as they were last recorded in the current run.
var recorded map[int]figure2.Variables

// watcher returns a function for simnet.Network.Watch that tells of the variables of the
// servers when they have changed.
func watcher() func(simnet.Event) []simnet.Event {
	recorded = map[int]figure2.Variables{}
	keep := openJournal()
	return func(e simnet.Event) (more []simnet.Event) {
		if v, ok := e.Value.(figure2.Variables); ok {
			recorded[e.Node] = v
		} else if e.Kind != simnet.Delivered && e.Kind != simnet.Crashed && e.Kind != simnet.Started {
			more = changes(e.Node)
		}
		for i := range more {
			more[i].At = e.At
		}
		keep(append([]simnet.Event{e}, more...))
		return more
	}
}

// changes returns an event with the variables of a server if they have changed.
func changes(node int) []simnet.Event {
	server, ok := servers.Load(node)
	if !ok {
		return nil
	}
	now := variables(server)
	if reflect.DeepEqual(recorded[node], now) {
		return nil
	}
	recorded[node] = now
	return []simnet.Event{{Kind: simnet.Effect, Node: node, Name: "Variables", Value: now}}
}

// making has the nodes whose Make is running and whose server is not known yet.
var making sync.Map

// AssignedIn is Assigned for a field of owner. While Make runs, that is how the new server becomes known.
func AssignedIn(owner any) {
	if !watched {
		return
	}
	if _, isServer := owner.(interface{ Start(any) (int, int, bool) }); isServer && present.Load() != nil {
		node := present.Load().Running()
		if _, ok := making.LoadAndDelete(node); ok {
			servers.Store(node.ID(), owner)
			delete(recorded, node.ID()) // its first variables are recorded even if they are those before the crash
		}
	}
	Assigned()
}

// Assigned is called by the lab's code after each assignment to a field. It records where variables change.
func Assigned() {
	if !watched {
		return
	}
	n := present.Load()
	if n == nil || n.Watch == nil {
		return
	}
	var nodes []int
	if node := n.Running(); node != nil {
		nodes = append(nodes, node.ID())
	} else { // the function of a timer
		servers.Range(func(node, _ any) bool {
			nodes = append(nodes, node.(int))
			return true
		})
	}
	for _, node := range nodes {
		for _, e := range changes(node) {
			e.Site = callers()
			n.Record(e)
		}
	}
}

// TimerSet is called by the lab's code after it has set or stopped a timer in a field. Owner may be the server.
func TimerSet(owner any, name string, stopped bool) {
	n := present.Load()
	if !watched || n == nil || n.Watch == nil {
		return
	}
	e := simnet.Event{Kind: simnet.Effect, Node: simnet.NoNode, Name: "Timer", Site: callers()}
	e.Value = figure2.TimerSet{Name: name, Stopped: stopped}
	if node := n.Running(); node != nil {
		node.Record(e)
		return
	}
	for node, server := range servers.Range { // this is the function of a timer
		if server == owner {
			e.Node = node.(int)
		}
	}
	n.Record(e)
}

// variables reads the fields of a server that hold numbers, texts, and slices of these.
// What belongs to the course or to package sync is left out.
func variables(server any) figure2.Variables {
	v := reflect.ValueOf(server)
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	var all figure2.Variables
	if v.Kind() == reflect.Struct {
		all = fields(all, "", v, v.Type())
	}
	return all
}

// A candidate is a field that is shown, or that may contain such fields.
type candidate struct {
	index int
	name  string
	shown bool
}

var candidatesByType sync.Map

// candidates returns those of a struct type. It caches them, since variables are read after every assignment.
func candidates(t reflect.Type) []candidate {
	if all, ok := candidatesByType.Load(t); ok {
		return all.([]candidate)
	}
	var all []candidate
	for i := range t.NumField() {
		f := t.Field(i)
		c := candidate{i, f.Name, slices.Contains(shown, plain(f.Name))}
		if c.shown || f.Type.Kind() == reflect.Struct || f.Type.Kind() == reflect.Pointer {
			all = append(all, c)
		}
	}
	candidatesByType.Store(t, all)
	return all
}

// fields adds the variables in v, which is a server or a part of one, at most two levels below it.
func fields(all figure2.Variables, prefix string, v reflect.Value, server reflect.Type) figure2.Variables {
	isPart := func(t reflect.Type) bool {
		return t.Kind() == reflect.Struct && t != server && t.PkgPath() == server.PkgPath() && strings.Count(prefix, ".") < 2
	}
	for _, field := range candidates(v.Type()) {
		f, name := v.Field(field.index), prefix+field.name
		if f.Kind() == reflect.Pointer && !f.IsNil() && isPart(f.Type().Elem()) {
			f = f.Elem()
		}
		switch {
		case isPart(f.Type()):
			all = fields(all, name+".", f, server)
		case !field.shown:
		case f.Kind() == reflect.Map:
			if items, ok := byServer(f); ok {
				all = append(all, figure2.Variable{Name: name, Items: items, Slice: true})
			}
		case f.Kind() == reflect.Slice && f.Type().Elem().Kind() != reflect.Uint8:
			if f.Len() > maxItems {
				all = append(all, figure2.Variable{Name: "len(" + name + ")", Text: fmt.Sprint(f.Len())})
				break
			}
			items := make([]string, f.Len())
			shown := true
			for k := range items {
				text, ok := atom(f.Index(k))
				items[k], shown = text, shown && ok
			}
			if shown {
				all = append(all, figure2.Variable{Name: name, Items: items, Slice: true})
			}
		default:
			if text, ok := atom(f); ok {
				all = append(all, figure2.Variable{Name: name, Text: text})
			}
		}
	}
	return all
}

// byServer formats a map from server numbers to numbers as the items of a slice.
func byServer(m reflect.Value) (items []string, ok bool) {
	for key, value := range m.Seq2() {
		if !key.CanInt() || key.Int() < 0 || key.Int() >= maxItems || !value.CanInt() && !value.CanUint() {
			return nil, false
		}
		for len(items) <= int(key.Int()) {
			items = append(items, "0")
		}
		items[key.Int()] = fmt.Sprint(value)
	}
	return items, len(items) > 0
}

// atom formats a number, a text, or a struct of these.
func atom(v reflect.Value) (text string, ok bool) {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if !v.IsValid() || v.Kind() == reflect.Pointer && v.IsNil() {
		return "nil", true // such as the placeholder at index 0 of a log
	}
	if v.Kind() == reflect.Pointer && v.Elem().Kind() == reflect.Struct && shapeOf(v.Type().Elem())["Command"] != nil &&
		shapeOf(v.Type().Elem())["Term"] != nil { // an entry, which is formatted without following further pointers
		v = v.Elem()
	}
	switch {
	case v.CanInt(), v.CanUint(), v.CanFloat(), v.Kind() == reflect.Bool, v.Kind() == reflect.String:
		return fmt.Sprint(v), true
	case v.Kind() == reflect.Struct && !strings.HasPrefix(v.Type().PkgPath(), "sync") && v.Type().PkgPath() != "time":
		if s := shapeOf(v.Type()); len(s) > 0 {
			term, isTerm := s["Term"]
			command, isCommand := s["Command"]
			if isTerm && isCommand {
				return fmt.Sprintf("%v:%v", v.FieldByIndex(term), v.FieldByIndex(command)), true
			}
		}
		var parts []string
		for i := range v.NumField() {
			part, ok := atom(v.Field(i))
			if !ok {
				return "", false
			}
			parts = append(parts, v.Type().Field(i).Name+" "+part)
		}
		return strings.Join(parts, " "), true
	}
	return "", false
}
