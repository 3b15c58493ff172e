package follow_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/follow"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/tla"
)

const (
	leaseModule = `CONSTANTS Users, Leases
VARIABLES owner, count, pc
Init == owner = "nobody" /\ count = 0 /\ pc = [u \in Users |-> "out"]
Take(u) == owner = "nobody" /\ count < Leases /\ owner' = u /\ count' = count + 1 /\ pc' = [pc EXCEPT ![u] = "in"]
Drop(u) == owner = u /\ owner' = "nobody" /\ pc' = [pc EXCEPT ![u] = "out"] /\ UNCHANGED count
Next == \E u \in Users : Take(u) \/ Drop(u)`
	tankModule = `CONSTANTS Full, Doses
VARIABLES level, drained
Small == 1..2
Init == level = 0 /\ drained = 0
Fill(n) == level + n <= Full /\ level' = level + n /\ UNCHANGED drained
Drain == level = Full /\ level' = 0 /\ drained' = drained + level
Next == Drain \/ \E n \in Doses : Fill(n)`
	shopModule = `VARIABLES stock, shelf
Most == 2
Shelves == {"low", "high"}
Init == stock \in 0..3 /\ shelf = "low"
Sell == stock > 0 /\ stock' = stock - 1 /\ UNCHANGED shelf
Buy == stock < Most /\ stock' = stock + 1 /\ UNCHANGED shelf
Move == shelf' \in Shelves /\ UNCHANGED stock
Next == Sell \/ Buy \/ Move`
	poolModule = `VARIABLES st, started, hist
W == {"w1", "w2"}
Init == st = [w \in W |-> "idle"] /\ started = {} /\ hist = {}
Start(w) == st[w] = "idle" /\ st' = [st EXCEPT ![w] = "busy"] /\ started' = started \cup {w} /\ UNCHANGED hist
Stop(w) == st[w] = "busy" /\ st' = [st EXCEPT ![w] = "idle"] /\ UNCHANGED <<started, hist>>
Write == \E v \in {1, 2} : hist' = hist \cup {v} /\ UNCHANGED <<st, started>>
Next == Write \/ \E w \in W : Start(w) \/ Stop(w)`
	tagModule = `CONSTANTS Tags
VARIABLES tag, seen
Init == tag = "none" /\ seen = "none"
Set == tag' \in Tags /\ UNCHANGED seen
Get == seen' = tag /\ UNCHANGED tag
Next == Set \/ Get`
	giftModule = `CONSTANTS People
VARIABLES gave, thanked
Init == gave = [p \in People |-> "nobody"] /\ thanked = {}
Give(p, q) == gave[p] = "nobody" /\ gave' = [gave EXCEPT ![p] = q] /\ UNCHANGED thanked
Thank(p, q) == p # q /\ gave[p] = q /\ p \notin thanked /\ thanked' = thanked \cup {p} /\ UNCHANGED gave
Next == \E p, q \in People : Give(p, q) \/ Thank(p, q)`
	pollModule = `CONSTANTS Voters
VARIABLES vote, counted
Init == vote = [v \in Voters |-> "open"] /\ counted = {}
Yes(v) == vote[v] = "open" /\ vote' = [vote EXCEPT ![v] = "yes"] /\ UNCHANGED counted
No(v) == vote[v] = "open" /\ vote' = [vote EXCEPT ![v] = "no"] /\ UNCHANGED counted
Count(v) == vote[v] # "open" /\ v \notin counted /\ counted' = counted \cup {v} /\ UNCHANGED vote
Next == \E v \in Voters : Yes(v) \/ No(v) \/ Count(v)`
)

// A log is not rejected for the constants of a configuration, and a node never stands for another one of the log.
func TestConstantsOfModules(t *testing.T) {
	const valid, invalid = "EXPLAINED:", "REFUSED:"
	lease := [2]string{leaseModule, `Users = {"ann", "ben"} Leases = 2`}
	tank := [2]string{tankModule, "Full = 4 Doses <- Small"}
	shop := [2]string{shopModule, ""}
	pool := [2]string{poolModule, ""}
	gift := [2]string{giftModule, "People = {p1, p2, p3}"}
	desk := [2]string{strings.Replace(pollModule, "\\E v \\in Voters", `\E v \in Voters \ {"tm"}`, 1),
		`Voters = {"v1", "v2", "tm"}`}
	poll := [2]string{pollModule, "Voters = {v1, v2, v3}"}
	for _, test := range []struct {
		module          [2]string
		log, want, omit string
	}{
		{lease, "Take node=ann;Drop node=ann;Take node=ann;Drop node=ann;Take node=ann", "valid with a larger Leases", ""},
		{lease, "Take node=ann count=40", "larger Leases", invalid},
		{lease, "Take node=ann;Drop node=ann;Take node=ben;Take node=ann", invalid, ""},
		{lease, "Take node=cy owner=cy", "read as cy is ann", "NOT DECIDED"},
		{lease, "Take node=cy owner=ann", "has no node cy,", valid},
		{lease, "Take node=ann;Drop node=ann;Take node=cy owner=ann", "has no node cy,", valid},
		{lease, "Take node=cy pc=in;Drop node=cy pc=out", valid, ""},
		{lease, "Take node=cy count=1;Drop node=cy count=0", invalid, ""},
		{lease, "Take node=ann;Drop node=cy", "has no node cy,", valid},
		{lease, "Take node=0;Drop node=1", "has no node 1,", valid},
		{lease, "Take Node=ann;Drop Node=ann;Take Node=ben;Take Node=ann", invalid, ""},
		{desk, "Yes node=v1;Count node=tm", valid, ""},
		{desk, "Yes node=v1;Count node=tm;Yes node=v1", invalid, ""},
		{gift, "Give node=p1;Give node=p1", "same argument of Give", valid},
		{gift, "Give node=x;Give node=x", "same argument of Give", valid},
		{gift, "Give node=x gave=z;Give node=y gave=x", valid, ""},
		{gift, "Give node=p1 gave=p2;Thank node=p2", `"node" of Thank is its node argument 2`, "NOT DECIDED"},
		{gift, "Give node=p1 gave=p2;Give node=p3 gave=p2;Thank node=p2;Thank node=p3", "same argument of Thank", valid},
		{lease, "Take node=server owner=ann;Drop node=ann", valid, "reordered"},
		{lease, "Take node=ann;Take node=ben;Drop node=ann", "reordered 1 line", ""},
		{lease, "Take node=ann Owner=ben", `"Owner" means "owner"`, "ignored keys"},
		{[2]string{strings.ReplaceAll(leaseModule, "pc", "at"), "Users = {u1, u2} Leases = 2"},
			"Take node=u1;Drop node=u1;Drop node=u1", invalid, ""},
		{poll, "Yes node=a;No node=a", "has no node a,", valid},
		{poll, "Yes node=a;Yes node=b;No node=b;Count node=tm", "has no node b,", valid},
		{poll, "Yes node=a;No node=b;Count node=tm;Yes node=c;Count node=tm;Count node=tm", valid, ""},
		{lease, "Take node=a;Drop node=a;Take node=b;Drop node=b", valid, ""},
		{lease, "Take node=a;Drop node=b", "has no node b,", valid},
		{lease, "Take node=server;Drop node=ann;Take node=server;Drop node=ben", valid, ""},
		{shop, "Sell;Sell;Sell;Sell;Buy stock=1", "valid with a larger range ..3", ""},
		{shop, "Buy stock=1;Buy stock=2;Buy stock=3;Buy stock=4", "valid with a larger Most", ""},
		{shop, "Move shelf=top;Sell shelf=top", "NOT DECIDED", ""},
		{shop, "Sell stock=1;Sell stock=2;Buy", invalid, ""},
		{[2]string{strings.ReplaceAll(giftModule, `"nobody"`, `"Nil"`), "People = {p1, p2, p3}"},
			"Give node=1 gave=1;Give node=2 gave=2;Give node=3 gave=3;Thank node=1", "", valid},
		{lease, "Take owner=a", "NOT DECIDED", ""},
		{lease, "Take pc=locked", "NOT DECIDED", ""},
		{lease, "Take node=ann pc=locked", "pc = locked is outside the range", ""},
		{lease, "Take node=ann pc=7", "ignored keys pc", ""},
		{pool, "Start node=w1 st=busy;Stop node=w1 st=idle", valid, ""},
		{pool, "Write hist=[1];Write hist=[1,7]", "valid with a larger set", ""},
		{pool, `Start started=["a"]`, "NOT DECIDED", ""},
		{[2]string{strings.Replace(poolModule, "{1, 2}", "{5, 9}", 1), ""}, "Write hist=[3]", "larger set", ""},
		{[2]string{strings.Replace(poolModule, "{1, 2}", "5..6", 1), ""}, "Write hist=[3]", "larger range", ""},
		{[2]string{tankModule, "Full = 9 Doses = {4, 5}"}, "Fill level=4;Fill level=6", "larger Doses", ""},
		{[2]string{strings.Replace(poolModule, "{1, 2}", "1..3", 1), ""}, "Write hist=[-5]", "larger range", ""},
		{tank, "Drain drained=37 level=90", "NOT DECIDED", ""},
		{pool, "Start node=w2;Start node=w1;Stop node=w2", valid, ""},
		{pool, "Start node=w1;Stop node=w2", "same argument of Stop", valid},
		{tank, "Drain drained=37", "valid with a larger Full", ""},
		{tank, "Fill level=2;Fill level=3;Fill level=30", "valid with a larger Doses and Full", ""},
		{tank, "Fill level=2;Fill level=1;Drain level=0", invalid, ""},
		{[2]string{tagModule, `Tags = {"x"}`}, "Set;Get seen=y", "valid with a larger Tags", ""},
		{[2]string{tagModule, `Tags = {"x", "y"}`}, "Set tag=x;Get seen=y", invalid, ""},
	} {
		t.Run(test.log, func(t *testing.T) {
			entry, err := tla.Load("M.tla", tla.Options{FS: fstest.MapFS{
				"M.tla": {Data: []byte("---- MODULE M ----\nEXTENDS Naturals\n" + test.module[0] + "\n====\n")},
				"M.cfg": {Data: []byte("INIT Init NEXT Next CONSTANTS " + test.module[1])},
			}})
			if err != nil {
				t.Fatal(err)
			}
			a, err := follow.Explain(entry, strings.NewReader(events(test.log)), nil, nil, "")
			if err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			if err := display.FollowedText(&out, display.Followed{Answer: a}); err != nil {
				t.Fatal(err)
			}
			text := strings.Join(strings.Fields(out.String()), " ")
			if !strings.Contains(text, test.want) || test.omit != "" && strings.Contains(text, test.omit) {
				t.Errorf("want %q without %q, got\n%s", test.want, test.omit, &out)
			}
		})
	}
}
