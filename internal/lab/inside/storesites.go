package inside

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// Telling says that the present run of a key-value lab is shown, so that the lab's code calls Stored.
var Telling bool

// A storing is an assignment to an element of a map, by one life of a server.
type storing struct {
	life       *simnet.Node
	key, value string
}

// Stored is called by the code of a key-value lab after it has assigned a value to an element of a map.
func Stored(key, value any) {
	k, ok := key.(string)
	if node := present.Load().Running(); ok && node != nil && node.ID() < adminNode {
		s := storing{node, k, stringsOf(reflect.ValueOf(value))}
		node.Record(simnet.Event{Kind: simnet.Effect, Name: "Store", Value: s, Site: callers()})
	}
}

// stringsOf returns a string, or the only string field of a struct. It returns "" for anything else.
func stringsOf(v reflect.Value) string {
	if v = reflect.Indirect(v); v.Kind() == reflect.String {
		return v.String()
	}
	var found []string
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if v.Field(i).Kind() == reflect.String {
			found = append(found, v.Field(i).String())
		}
	}
	if len(found) != 1 {
		return ""
	}
	return found[0]
}

// serviceTypes has the type of each service by the name that requests have for it.
var serviceTypes sync.Map

// locateRequest returns the call site or the handler of a clerk's request.
func locateRequest(e simnet.Event) string {
	switch {
	case e.Kind == simnet.Sent && e.Node >= labrpc.FirstStranger:
		return callers()
	case e.Kind == simnet.Delivered && e.Peer >= labrpc.FirstStranger:
		service, name, _ := strings.Cut(e.Name, ".")
		if t, ok := serviceTypes.Load(service); ok {
			return declaration(t.(reflect.Type), name)
		}
	}
	return ""
}

// sites returns the code behind an anomaly: what the record shows to be at fault, or else the candidates.
func (r *storeRun) sites(a *anomaly) []task.Site {
	const possible = "possible cause: "
	sender := func(q *request) []task.Site {
		return siteOf(r.lastMessage(q, simnet.Sent), "%sc%d sends %v", possible, q.Client, q)
	}
	if e, w := r.appliedAgain(a); w != nil { // the clerk may have sent it as a new request
		return append(siteOf(e, "s%d applies %v of c%d a second time", e.Node, w, w.Client), sender(w)...)
	}
	handler := func(q *request, prefix, suffix string) []task.Site {
		e := r.lastMessage(q, simnet.Delivered)
		return siteOf(e, "%ss%d handles %v of c%d%s", prefix, e.Node, q, q.Client, suffix)
	}
	switch {
	case r.isLost(a):
		return append(handler(a.others[0], "", ", which returns although no server stores its value"),
			sender(a.others[0])...)
	case a.kind == staleRead:
		return append(handler(a.shown, possible, ""), handler(a.others[0], possible, "")...)
	}
	return append(sender(a.culprit), handler(a.culprit, possible, "")...)
}

// isLost reports whether an anomaly is a stale read of which no server has stored the missing write. The record must
// show how servers store another write of that kind.
func (r *storeRun) isLost(a *anomaly) bool {
	stored := func(w *request) bool {
		return w.Kind == a.others[0].Kind && slices.ContainsFunc(r.storings(w.Key), func(e simnet.Event) bool {
			return strings.HasSuffix(e.Value.(storing).value, w.Input)
		})
	}
	return a.kind == staleRead && !stored(a.others[0]) && slices.ContainsFunc(r.history, stored)
}

func siteOf(e simnet.Event, format string, args ...any) []task.Site {
	if e.Site == "" {
		return nil
	}
	return []task.Site{{What: fmt.Sprintf(format, args...), Traceback: e.Site}}
}

// lastMessage returns the last sending or delivery of a request to a server during an operation, or the zero event.
func (r *storeRun) lastMessage(q *request, kind simnet.Kind) simnet.Event {
	clerk := labrpc.FirstStranger + q.Client
	for _, e := range slices.Backward(r.events[q.Call:min(q.Return, int64(len(r.events)))]) {
		if e.Kind == kind && max(e.Node, e.Peer) == clerk && min(e.Node, e.Peer) < r.plan.Nodes {
			return e
		}
	}
	return simnet.Event{}
}

// storings returns the events in which servers store a value under a key.
func (r *storeRun) storings(key string) (all []simnet.Event) {
	for _, e := range r.events {
		if s, ok := e.Value.(storing); ok && s.key == key && s.value != "" {
			all = append(all, e)
		}
	}
	return all
}

// appliedAgain returns a write that the response of an anomaly shows, and the event that applies it a second time, if
// there is one. That event stores a value with the write in it twice. Or its statement is the one that first applied a
// Put, and stores that value again after its server has stored another.
func (r *storeRun) appliedAgain(a *anomaly) (simnet.Event, *request) {
	first, stored := map[string]string{}, map[*simnet.Node][]string{}
	for _, e := range r.storings(a.shown.Key) {
		s := e.Value.(storing)
		first[s.value] = cmp.Or(first[s.value], e.Site)
		earlier := stored[s.life]
		returns := first[s.value] == e.Site && slices.Contains(earlier, s.value) && earlier[len(earlier)-1] != s.value
		stored[s.life] = append(earlier, s.value)
		for _, w := range r.history {
			again := strings.Count(s.value, w.Input) > 1 || w.Kind == task.Put && s.value == w.Input && returns
			if a.shown.shows(w) && again {
				return e, w
			}
		}
	}
	return simnet.Event{}, nil
}
