package inside

import (
	"encoding/json"
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/internal/lab/labrpc"
	"github.com/mcheck/mcheck/internal/lab/task"
	"github.com/mcheck/mcheck/simnet"
)

// report judges the run.
func (r *storeRun) report(to *task.Report) {
	to.Plan, to.Servers, to.Length = &r.plan, r.plan.Nodes, r.events[len(r.events)-1].At
	to.Store = &task.Store{}
	for _, q := range r.history {
		if q.Return != never {
			to.Store.Operations++
		}
	}
	a, decided := findAnomaly(r.history)
	if !decided {
		to.Unobserved = append(to.Unobserved, "linearizability in some runs, because too many operations overlap")
	}
	if place := r.gaveUp(); place != "" {
		firstHalt.Store(nil)
		to.Unobserved = append(to.Unobserved, "the rest of some runs, in which log.Fatal is called at "+place+
			" after faults that may last longer than the course's; use --tests")
	}
	if hasGap(gapDisk) {
		to.Unobserved = append(to.Unobserved, gapDisk)
	}
	switch {
	case a != nil:
		to.Verdict.Violations = []figure2.Finding{{Text: a.text, Mistake: figure2.Mistake{
			Name: "Linearizability", Rule: "each operation takes effect once, between its call and its return",
		}}}
		if r.isLost(a) {
			a.culprit = a.others[0]
		}
		to.Store.Story, to.Store.Faulty = r.story(a)
		to.Store.Sites = r.sites(a)
		to.History = r.operations(a.shown.Key)
	case r.stuck && r.sharded(): // the course sets no deadline for a backlog of changes
		to.Unobserved = append(to.Unobserved, "liveness in some runs, in which no clerk could read all keys at the end")
	case r.stuck:
		to.Deadlocks = deadlocks
		to.Verdict.Stall = &figure2.Finding{Text: "no clerk could read all keys", Mistake: figure2.Mistake{
			Name: "Liveness",
			Rule: fmt.Sprintf("once all servers are up and the network is reliable, a new clerk reads all keys within %v",
				r.plan.Recovery),
		}}
		if last := r.history[max(0, len(r.history)-1):]; len(last) > 0 && last[0].Return == never {
			to.Verdict.Stall.Text += fmt.Sprintf("; %v of c%d never returns", last[0], last[0].Client)
			a = &anomaly{shown: last[0], culprit: last[0]}
			to.Store.Story, _ = r.story(a)
			to.Store.Sites = r.sites(a)
		}
	}
}

// operations returns the history of a key in the terms of the course's model, which has no open operations. A write
// whose effect is not known returns after all others.
func (r *storeRun) operations(key string) (all []task.Operation) {
	for _, q := range r.history {
		o := q.Operation
		switch {
		case o.Key != key, o.Kind == task.Get && o.Return == never:
			continue
		case q.uncertain():
			o.Return, o.Err = never, "ErrMaybe"
		case o.Kind == task.AppendAndGet && o.Return == never:
			o.Kind = task.Append
		}
		all = append(all, o)
	}
	return all
}

// describeBriefly returns the text of a reply of a service. It runs none of the lab's String methods, which may lock.
func describeBriefly(name string, reply bool, message any) any {
	v, ok := message.(reflect.Value)
	if !ok || !reply || strings.HasPrefix(name, "Raft.") {
		return nil
	}
	b, _ := json.Marshal(v.Interface()) // a reply that has no JSON is shown without its content
	return fmt.Sprintf("%.80s", b)
}

func nodeName(id int) string {
	if id >= labrpc.FirstStranger {
		return fmt.Sprintf("c%d", id-labrpc.FirstStranger)
	}
	return fmt.Sprintf("s%d", id)
}

// maxMessages is how many messages of an operation a story has at its beginning, and as many at its end.
const maxMessages = 8

// story tells the faults of the run, the operations of an anomaly, and the messages of its culprit.
func (r *storeRun) story(a *anomaly) (steps []string, faulty int) {
	end := a.shown.Return
	if a.culprit.Return != never {
		end = max(end, a.culprit.Return)
	}
	events, clerk := r.events[:min(end, int64(len(r.events)-1))+1], labrpc.FirstStranger+a.culprit.Client
	var messages []int
	for at, e := range events {
		during := a.culprit.Call < int64(at) && int64(at) < a.culprit.Return
		if during && messageText(e, clerk) != "" && min(e.Node, e.Peer) < r.plan.Nodes {
			messages = append(messages, at)
		}
	}
	messages = withoutRepeats(events, messages)
	links := slices.DeleteFunc(slices.Clone(r.plan.Steps), func(s simnet.Step) bool {
		return s.Do != simnet.Partition && s.Do != simnet.Heal
	})
	links = append(links, simnet.Step{At: r.plan.Length, Do: simnet.Heal})
	crashed, split := map[int]bool{}, false
	for at, e := range events {
		add := func(format string, args ...any) {
			steps = append(steps, fmt.Sprintf("%6.3fs  ", e.At.Seconds())+fmt.Sprintf(format, args...))
		}
		for ; len(links) > 0 && links[0].At <= e.At; links = links[1:] {
			var side []string
			for _, id := range links[0].Nodes {
				side = append(side, nodeName(id))
			}
			if len(side) > 0 {
				add("the network separates %s from the other servers", strings.Join(side, ", "))
			} else if split {
				add("the network heals")
			}
			split = len(side) > 0
		}
		q, _ := e.Value.(*request)
		told := q != nil && (q == a.shown || q == a.culprit || slices.Contains(a.others, q))
		switch i := slices.Index(messages, at); {
		case told && e.Name == "calls":
			add("c%d calls %v", q.Client, q)
		case told:
			add("%v of c%d returns%s", q, q.Client, q.result())
			if q == a.shown {
				faulty = len(steps)
			}
		case i >= 0 && (i < maxMessages || i >= len(messages)-maxMessages):
			add("%s", messageText(e, clerk))
		case i == maxMessages:
			add("(more messages of %s)", nodeName(clerk))
		case e.Kind == simnet.Crashed:
			crashed[e.Node] = true
			add("s%d crashes", e.Node)
		case e.Kind == simnet.Started && crashed[e.Node]:
			add("s%d restarts", e.Node)
		case e.Kind == simnet.Stalled:
			s, _ := e.Value.(simnet.Step)
			place := path.Base(s.Site)
			if strings.HasPrefix(place, "watch.go:") { // ours, which passes messages on
				place = "applyCh"
			}
			add("a goroutine stalls for %v %s (%s)", s.For, s.Op, place)
		case e.Name == opChange:
			add("%s", e.Text)
		}
	}
	return steps, faulty
}

// withoutRepeats drops the calls that get the same reply as an earlier one, such as ErrWrongLeader, except the last.
func withoutRepeats(events []simnet.Event, messages []int) []int {
	seen, repeats := map[any]bool{}, map[int]bool{}
	for _, at := range messages[:max(0, len(messages)-1)] {
		if e := events[at]; e.Kind == simnet.ReplyDelivered {
			repeats[e.Call], seen[e.Value] = seen[e.Value], true
		}
	}
	return slices.DeleteFunc(messages, func(at int) bool { return repeats[events[at].Call] })
}

// messageText describes the fate of a message of a clerk, or returns "" for other events.
func messageText(e simnet.Event, clerk int) string {
	content, _ := e.Value.(string)
	switch {
	case e.Kind == simnet.Delivered && e.Peer == clerk:
		return fmt.Sprintf("s%d receives %s from %s", e.Node, e.Name, nodeName(clerk))
	case e.Kind == simnet.ReplyLost && e.Peer == clerk:
		return fmt.Sprintf("the reply of s%d to %s is lost %s", e.Node, nodeName(clerk), content)
	case e.Kind == simnet.ReplyDelivered && e.Node == clerk:
		return fmt.Sprintf("%s receives the reply of s%d %s", nodeName(clerk), e.Peer, content)
	}
	return ""
}
