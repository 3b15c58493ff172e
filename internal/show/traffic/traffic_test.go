package traffic_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/check/behaviour"
	"github.com/mcheck/mcheck/internal/engine/machine"
	"github.com/mcheck/mcheck/internal/show/traffic"
)

type value = machine.Value

// parse reads a state: (a=1 b=2) is a struct, {k=v} a map, and [x y] a slice. A key of a map may be a struct.
func parse(text string) value {
	for _, c := range "(){}[]=" {
		text = strings.ReplaceAll(text, string(c), " "+string(c)+" ")
	}
	tokens := strings.Fields("( " + text + " )")
	var next func() value
	next = func() (v value) {
		token := tokens[0]
		tokens = tokens[1:]
		k := strings.Index("({[", token)
		if k < 0 {
			var n int64
			if _, err := fmt.Sscan(token, &n); err == nil {
				return value{Atom: n}
			} else if token == "true" || token == "false" {
				return value{Atom: token == "true"}
			}
			return value{Atom: token}
		}
		v.Kind = []machine.ValueKind{machine.RecordValue, machine.FunctionValue, machine.ArrayValue}[k]
		for tokens[0] != ")}]"[k:k+1] {
			e := next()
			if v.Kind == machine.ArrayValue {
				v.Elems = append(v.Elems, e)
				continue
			}
			tokens = tokens[1:]
			v.Fields = append(v.Fields, machine.Field{Name: e.String(), Value: next()})
			if v.Kind == machine.FunctionValue {
				v.Keys = append(v.Keys, e)
			}
		}
		tokens = tokens[1:]
		return v
	}
	return next()
}

// traceOf reads an initial state, and then a line "Action,arg,arg: variables that change" for each step.
func traceOf(text string) []explorer.Step {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	trace := []explorer.Step{{State: parse(lines[0])}}
	for _, line := range lines[1:] {
		label, changed, _ := strings.Cut(strings.TrimSpace(line), ":")
		call, state := strings.Split(label, ","), trace[len(trace)-1].State
		state.Fields = slices.Clone(state.Fields)
		for _, f := range parse(changed).Fields {
			state.Fields[slices.IndexFunc(state.Fields, func(g machine.Field) bool { return g.Name == f.Name })] = f
		}
		trace = append(trace, explorer.Step{Action: call[0], Label: label, Args: call[1:], State: state})
	}
	return trace
}

func TestFirstArgumentsGetLanes(t *testing.T) {
	trace := traceOf(`workers=[0 0] n=0
		Upload,c1,b1: n=1
		Mark: n=2
		Get,1: workers=[0 1]
		Add,5: n=7
		Wake,9: n=8`)
	for _, k := range []int{1, 3, 4, 5} {
		trace[k].Process = trace[k].Args[0]
	}
	trace[5].ProcessConstant = "Janitor"
	for named, want := range map[string][]string{
		"":          {"", "c1", "", "worker1", "", "Janitor"},
		"collector": {"", "", "collector", "", "", ""},
		"c1":        {"", "c1", "c1", "", "", ""},
	} {
		trace[2].Node = named
		steps, _ := traffic.Infer(trace)
		for k, step := range steps {
			if step.Node != want[k] {
				t.Errorf("with Mark by %q, %s is on the line %q, want %q", named, step.Label, step.Node, want[k])
			}
		}
	}
}

func TestStreamsAreNoNodes(t *testing.T) {
	trace := traceOf(`client=(unsent={1=2 3=2}) server=(closed=0) sent={1=0 3=0}
		Send,1: client=(unsent={1=1 3=2}) sent={1=1 3=0}
		Reset,3: server=(closed=3)
		ServerReads: server=(closed=0)
		ClientReads: client=(unsent={1=1 3=0})`)
	trace[1].Process, trace[2].Process = "1", "3"
	trace[3].Node, trace[4].Node = "server", "client"
	steps, _ := traffic.Infer(trace)
	if got, want := behaviour.Lanes(steps), []string{"client", "server"}; !slices.Equal(got, want) {
		t.Errorf("got the lanes %q, want %q", got, want)
	}
}

func TestStringsThatAreDataGetNoLanes(t *testing.T) {
	for text, want := range map[string]string{
		"want=x requests=[] \n Get,a: want=a requests=[a] \n Get,b: want=x": "",
		"n=0 \n Lock,mu: n=1 \n Unlock,mu: n=0":                             "",
		"n=0 \n Lock,a: n=1 \n Lock,b: n=2":                                 "ab",
		"owner=x queue=[] \n Lock,a: owner=a \n Wait,b: queue=[b]":          "ab",
		"last=x seen={} \n Look,a: last=a seen={a=1} \n Look,b: last=b":     "ab",
	} {
		trace := traceOf(text)
		trace[1].Process, trace[2].Process = trace[1].Args[0], trace[2].Args[0]
		steps, _ := traffic.Infer(trace)
		if got := steps[1].Node + steps[2].Node; got != want {
			t.Errorf("%s\nhas the lanes %q, want %q", text, got, want)
		}
	}
}

func TestAsLanes(t *testing.T) {
	rename := traffic.AsLanes(traceOf("procs=[(n=0) (n=0)] busy=[0 0] \n Open,1: procs=[(n=0) (n=1)]"))
	if got, want := rename("procs[1].n, busy[1], subprocs[1]"), "proc1.n, busy[1], subprocs[1]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestInfer(t *testing.T) {
	for _, tt := range []struct{ name, trace, nodes, arrows, hint string }{
		{"request and reply", `clients={a=(n=0) b=(n=0)} net=[] count=0
			Ask,a: clients={a=(n=1) b=(n=0)} net=[(from=a to=db type=get)]
			Deliver,0: count=1 net=[(from=db to=a type=ok v=1)]
			Deliver,0: clients={a=(n=2) b=(n=0)} net=[]`,
			"a db a", "a>db get 1[2]; db>a ok (v: 1) 2[3]", ""},
		{"implicit receiver, and a log", `clients={a=(n=0)} inFlight=[] applied=[]
			Write,a: clients={a=(n=1)} inFlight=[(from=a token=1)]
			Apply,{a 1}: inFlight=[] applied=[(from=a token=1)]`,
			"a -", "a>environment token: 1 1[2]", "add a To field"},
		{"the receiver is a struct", `clients={a=(n=0)} server=(n=0) requests=[] replies=[]
			Ask,a: clients={a=(n=1)} requests=[(client=a)]
			Answer: server=(n=1) requests=[] replies=[(client=a)]
			Finish,a: clients={a=(n=2)} replies=[]`,
			"a server a", "a>server request (client: a) 1[2]; server>a reply (client: a) 2[3]", ""},
		{"numbered nodes with inboxes", `nodes=[(n=0 inbox=[]) (n=0 inbox=[])]
			Ping,0: nodes=[(n=1 inbox=[]) (n=0 inbox=[ping])]
			Step,1: nodes=[(n=1 inbox=[]) (n=1 inbox=[])]`,
			"node0 node1", "node0>node1 ping 1[2]", ""},
		{"two kinds share numbers", `clients=[(n=0) (n=0)] servers=[(n=0) (n=0)] net=[]
			Ask,1: clients=[(n=0) (n=1)] net=[(src=1 dst=0 x=5)]
			Deliver,0: servers=[(n=1) (n=0)] net=[]`,
			"client1 server0", "client1>server0 x: 5 1[2]", ""},
		{"IDs that are not positions", `caches=[(id=1 n=0) (id=2 n=0)] wire=[]
			Miss: caches=[(id=1 n=1) (id=2 n=0)] wire=[(src=1 dst=0 body=(@type=Get))]
			Recv: wire=[(src=0 dst=1 body=(@type=*Fill v=3))]
			Recv: caches=[(id=1 n=2) (id=2 n=0)] wire=[]`,
			"cache1 node0 cache1", "cache1>node0 Get 1[2]; node0>cache1 Fill (v: 3) 2[3]", ""},
		{"named nodes in a slice, and a payload that stays", `nodes=[(name=a n=0) (name=b n=0)] msgs=[]
			Send,a: msgs=[(from=a to=b body=(@type=Commit)) (from=a to=b body=(@type=Abort))]
			Read,&{a b Abort{}}: nodes=[(name=a n=0) (name=b n=1)]`,
			"a b", "a>b Commit 1[]; a>b Abort 1[2]", ""},
		{"links", `pc={a=0 b=0} links={}
			Send,a: pc={a=1 b=0} links={(from=a to=b)=[7]}
			Recv,a,b: pc={a=1 b=1} links={}`,
			"a b", "a>b 7 1[2]", ""},
		{"a set that only grows", `nodes={a=(n=0) b=(n=0)} msgs={}
			Send,a: msgs={(from=a to=b x=1)=true (from=a to=b x=2)=true}
			Vote,{a b 1}: nodes={a=(n=0) b=(n=1)}
			Vote,{a b 1}: nodes={a=(n=0) b=(n=2)}`,
			"a b b", "a>b x: 1 1[2 3]", ""},
		{"loss, retransmission and duplication", `nodes={a=(n=0) b=(n=0)} net=[]
			Send,a: net=[(from=a to=b x=1)]
			Drop,0: net=[]
			Send,a: net=[(from=a to=b x=1)]
			Duplicate,0: net=[(from=a to=b x=1) (from=a to=b x=1)]
			Deliver,0: net=[(from=a to=b x=1)] nodes={a=(n=0) b=(n=1)}
			Deliver,0: net=[]`,
			"a - a - b b", "a>b x: 1 1[]; a>b x: 1 3[5 6]", ""},
		{"outbox, network and inbox", `nodes={a=(n=0) b=(n=0)} outbox={a=[]} net=[] inbox={b=[]}
			Put,a: nodes={a=(n=1) b=(n=0)} outbox={a=[(from=a to=b x=1)]}
			Flush,a: outbox={a=[]} net=[(from=a to=b x=1)]
			Arrive: net=[] inbox={b=[(from=a to=b x=1)]}
			Work,b: inbox={b=[]} nodes={a=(n=1) b=(n=1)}`,
			"a a b b", "a>b x: 1 2[3]", ""},
		{"a parameter that is stored as a holder", `holder=none
			Acquire,a: holder=a
			Acquire,b: holder=b`,
			"a b", "", "No messages were found"},

		// An address that is no node's key has one lane throughout.
		{"a link to a record under another name", `nodes={a=(n=0)} consumer=(n=0) links={} err=0
			Put,a: nodes={a=(n=1)} links={(from=a to=sink)=[1 2]}
			Recv: consumer=(n=1) links={(from=a to=sink)=[2] (from=sink to=a)=[3]}
			Recv: nodes={a=(n=2)} links={(from=a to=sink)=[2]}
			Recv: links={} err=1`,
			"a consumer a consumer", "a>consumer 1 1[2]; a>consumer 2 1[4]; consumer>a 3 2[3]", ""},
		{"a number that a later step shows to be a record", `clients={1=(n=0)} owner=(n=0) net=[] err=0
			Put,1: clients={1=(n=1)} net=[(src=1 dst=0 x=1) (src=1 dst=0 x=2)]
			Deliver,0: net=[(src=1 dst=0 x=2)] err=1
			Deliver,0: net=[] owner=(n=1)`,
			"client1 owner owner", "client1>owner x: 1 1[2]; client1>owner x: 2 1[3]", ""},
		{"a name that a send shows to be a record", `nodes={a=(n=0)} server=(n=0) net=[]
			Poll: server=(n=1) net=[(from=db to=a x=1)]
			Deliver,0: nodes={a=(n=1)} net=[(from=a to=db x=2)]
			Deliver,0: net=[]`,
			"server a server", "server>a x: 1 1[2]; a>server x: 2 2[3]", ""},
		{"the inbox of a record under another name", `nodes={a=(n=0)} server=(n=0) inbox={a=[] db=[]}
			Put,a: nodes={a=(n=1)} inbox={a=[] db=[1 2]}
			Recv,db: server=(n=1) inbox={a=[] db=[2]}
			Recv,db: inbox={a=[] db=[]}`,
			"a server server", "a>server 1 1[2]; a>server 2 1[3]", ""},
		{"a link to a name without variables", `nodes={a=(n=0)} links={} count=0
			Put,a: nodes={a=(n=1)} links={(from=a to=sink)=[1]}
			Recv: links={} count=1
			Tick: links={(from=sink to=a)=[2]}
			Recv: links={} nodes={a=(n=2)}`,
			"a sink sink a", "a>sink 1 1[2]; sink>a 2 3[4]", ""},
		{"a number without variables", `clients={1=(n=0)} net=[] count=0
			Put,1: clients={1=(n=1)} net=[(src=1 dst=0 x=1)]
			Deliver,0: net=[] count=1`,
			"client1 node0", "client1>node0 x: 1 1[2]", ""},
		{"two names that change one record", `nodes={a=(n=0)} storage=(n=0) net=[]
			Put,a: nodes={a=(n=1)} net=[(from=a to=s x=1) (from=a to=t x=2)]
			Deliver,0: storage=(n=1) net=[(from=a to=t x=2)]
			Deliver,0: storage=(n=2) net=[]`,
			"a s t", "a>s x: 1 1[2]; a>t x: 2 1[3]", ""},
		{"a queue that a node is seen to read", `nodes={a=(n=0)} server=(n=0) links={}
			Put,a: nodes={a=(n=1)} links={[a x]=[1 2] [a y]=[3]}
			Recv: server=(n=1) links={[a x]=[1 2]}
			Recv: server=(n=2) links={[a x]=[2]}
			Recv: links={}`,
			"a server server -", "a>server 1 1[3]; a>server 3 1[2]", "Some elements of links"},
		{"the queue of a sender without variables", `server=(n=0) requests={c=[]}
			Ask,c: requests={c=[get]}
			Handle,c: server=(n=1) requests={c=[]}`,
			"c server", "c>server get 1[2]", ""},

		// None of the following has an arrow.
		{"keys of data", `store={}
			Put,x,1: store={x=1}
			Put,y,1: store={x=1 y=1}`,
			"- -", "", "By method"},
		{"a withdrawn request", `nodes={a=(n=0) b=(n=0)} net=[]
			Ask,a: nodes={a=(n=1) b=(n=0)} net=[(from=a to=b)]
			GiveUp,a: nodes={a=(n=0) b=(n=0)} net=[]`,
			"a a", "", "Some elements of net"},
		{"a message that vanishes", `nodes={a=(n=0) b=(n=0)} net=[]
			Ask,a: net=[(from=a to=b)]
			Gremlin,0: net=[]`,
			"a -", "", "Some elements of net"},
		{"an inbox that a timeout clears", `nodes={a=(n=0) b=(n=0)} inbox={a=[] b=[]}
			Ask,a: inbox={a=[] b=[(from=a)]}
			Timeout,b: nodes={a=(n=0) b=(n=1)} inbox={a=[] b=[]}`,
			"a b", "", "Some elements of inbox"},
		{"an inbox that a failover clears", `nodes={a=(n=0) b=(n=0)} requests={a=[] b=[]} epoch=0
			Assign,a: requests={a=[] b=[t1]} nodes={a=(n=0) b=(n=1)}
			Failover: nodes={a=(n=0) b=(n=0)} requests={a=[] b=[]} epoch=1`,
			"a -", "", "Some elements of requests"},
		{"transfers between accounts", `accounts={a=5 b=0} pending=[]
			Order,a: pending=[(from=a to=b amount=5)]
			Settle: accounts={a=0 b=5} pending=[]`,
			"a -", "", ""},
		{"ranges", `nodes=[(n=0) (n=0)] gaps=[]
			Skip,0: nodes=[(n=1) (n=0)] gaps=[(from=0 to=1)]
			Fill,0: nodes=[(n=2) (n=0)] gaps=[]`,
			"node0 node0", "", ""},
		{"a truncated log", `nodes={a=(log=[]) b=(log=[])}
			Replicate,a,b: nodes={a=(log=[]) b=(log=[(client=a)])}
			Truncate,b: nodes={a=(log=[]) b=(log=[])}`,
			"a b", "", "No messages were found"},
		{"an unset receiver", `clients=[(n=0) (n=0)] net=[] count=0
			Ask,1: clients=[(n=0) (n=1)] net=[(from=1 to=0)]
			Handle,0: net=[] count=1`,
			"client1 -", "", "Some elements of net"},
		{"a number that means anybody", `clients={1=(n=0) 2=(n=0)} owner=(n=0) net=[] err=0
			Put,1: clients={1=(n=1) 2=(n=0)} net=[(src=1 dst=0 x=1) (src=1 dst=0 x=2) (src=1 dst=0 x=3)]
			Deliver,0: owner=(n=1) net=[(src=1 dst=0 x=2) (src=1 dst=0 x=3)]
			Deliver,0: clients={1=(n=1) 2=(n=1)} net=[(src=1 dst=0 x=3)]
			Deliver,0: net=[] err=1`,
			"client1 owner - -", "", "Some elements of net"},
		{"an unset receiver among nodes without variables", `inbox=[[] []] net=[] count=0
			Ask,1: net=[(from=1 to=0)]
			Handle,0: net=[] count=1`,
			"node1 -", "", "Some elements of net"},
		{"receipt by a guard", `nodes={a=(n=0) b=(n=0)} msgs=[]
			Ask,a: msgs=[(from=a to=b)]
			Notice,b: nodes={a=(n=0) b=(n=1)}`,
			"a b", "", "no step here is known to receive"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			trace := traceOf(tt.trace)
			steps, hints := traffic.Infer(trace)
			var nodes, arrows []string
			for _, step := range steps[1:] {
				if nodes = append(nodes, step.Node); step.Node == "" {
					nodes[len(nodes)-1] = "-"
				}
			}
			for _, m := range behaviour.Messages(steps) {
				arrows = append(arrows, fmt.Sprintf("%s>%s %s %d%v", m.From, m.To, m.Text, m.Sent, m.Received))
			}
			if got := strings.Join(nodes, " "); got != tt.nodes {
				t.Errorf("nodes: %s, expected %s", got, tt.nodes)
			}
			if got := strings.Join(arrows, "; "); got != tt.arrows {
				t.Errorf("arrows: %s, expected %s", got, tt.arrows)
			}
			if got := strings.Join(hints, " "); !strings.Contains(got, tt.hint) || tt.hint == "" && got != "" {
				t.Errorf("hints: %q, expected %q", got, tt.hint)
			}
			if fmt.Sprint(trace) != fmt.Sprint(traceOf(tt.trace)) {
				t.Error("Infer changed its argument")
			}
		})
	}
}
