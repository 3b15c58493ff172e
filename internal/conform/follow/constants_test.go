package follow_test

import (
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/conform/follow"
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
	commitModule = `CONSTANTS RM
VARIABLES rm, tm, ready
Init == rm = [r \in RM |-> "working"] /\ tm = "init" /\ ready = {}
Prepare(r) == rm[r] = "working" /\ rm' = [rm EXCEPT ![r] = "prepared"] /\ UNCHANGED <<tm, ready>>
Abort(r) == rm[r] = "working" /\ rm' = [rm EXCEPT ![r] = "aborted"] /\ UNCHANGED <<tm, ready>>
Hear(r) == rm[r] = "prepared" /\ ready' = ready \cup {r} /\ UNCHANGED <<rm, tm>>
Commit == tm = "init" /\ ready = RM /\ tm' = "done" /\ UNCHANGED <<rm, ready>>
Next == Commit \/ \E r \in RM : Prepare(r) \/ Abort(r) \/ Hear(r)`
	mutexModule = `CONSTANTS N
VARIABLES pc, entries
Init == pc = [p \in 1..N |-> "out"] /\ entries = 0
Enter(p) == (\A q \in 1..N : pc[q] = "out") /\ pc' = [pc EXCEPT ![p] = "cs"] /\ entries' = entries + 1
Exit(p) == pc[p] = "cs" /\ pc' = [pc EXCEPT ![p] = "out"] /\ UNCHANGED entries
Next == \E p \in 1..N : Enter(p) \/ Exit(p)`
	petersonModule = `VARIABLES pc, turn
Init == pc = [p \in {0, 1} |-> "out"] /\ turn = 0
Ask(p) == pc[p] = "out" /\ pc' = [pc EXCEPT ![p] = "wait"] /\ turn' = 1 - p
Enter(p) == pc[p] = "wait" /\ (pc[1 - p] = "out" \/ turn = p) /\ pc' = [pc EXCEPT ![p] = "cs"] /\ UNCHANGED turn
Exit(p) == pc[p] = "cs" /\ pc' = [pc EXCEPT ![p] = "out"] /\ UNCHANGED turn
Next == \E p \in {0, 1} : Ask(p) \/ Enter(p) \/ Exit(p)`
	electionModule = `CONSTANTS Nodes
VARIABLES vote, won
Init == vote = [n \in Nodes |-> "none"] /\ won = {}
Vote(n, c) == vote[n] = "none" /\ vote' = [vote EXCEPT ![n] = c] /\ UNCHANGED won
Win(n) == 2 * Cardinality({m \in Nodes : vote[m] = n}) > Cardinality(Nodes) /\ won' = won \cup {n} /\ UNCHANGED vote
Next == \E n \in Nodes : Win(n) \/ \E c \in Nodes : Vote(n, c)`
	queueModule = `CONSTANTS Jobs, Room
VARIABLES queue, used, state
Init == queue = <<>> /\ used = {} /\ state = "open"
Add == Len(queue) < Room /\ \E j \in Jobs \ used : queue' = Append(queue, j) /\ used' = used \cup {j}
Submit == Add /\ UNCHANGED state
Run == queue # <<>> /\ queue' = Tail(queue) /\ state' = (IF Len(queue) = Room THEN "full" ELSE "open") /\ UNCHANGED used
Reset == used = Jobs /\ used' = {} /\ UNCHANGED <<queue, state>>
Next == Submit \/ Run \/ Reset`
	ringModule = `CONSTANTS N
VARIABLES at, phase
Init == at = 0 /\ phase = "first"
Pass == at' = (at + 1) % N /\ IF at = N - 1 THEN phase' = "later" ELSE UNCHANGED phase
Rest == phase = "later" /\ phase' = "first" /\ UNCHANGED at
Next == Pass \/ Rest`
)

func loadModule(t *testing.T, module, constants string) *catalog.Entry {
	t.Helper()
	entry, err := tla.Load("M.tla", tla.Options{FS: fstest.MapFS{
		"M.tla": {Data: []byte("---- MODULE M ----\nEXTENDS Naturals, Sequences, FiniteSets\n" + module + "\n====\n")},
		"M.cfg": {Data: []byte("INIT Init NEXT Next CONSTANTS " + constants)},
	}})
	if err != nil {
		t.Fatal(err)
	}
	return entry
}

// The log of a behaviour with larger constants or literals is never rejected.
func TestLogsOfLargerModules(t *testing.T) {
	literals := strings.NewReplacer("Most == 2", "Most == 6", "0..3", "0..9", "{1, 2}", "{1, 2, 7}", `"w2"`, `"w2", "x"`,
		`"high"`, `"high", "top"`)
	for _, test := range [][3]string{
		{leaseModule, `Users = {"ann", "ben"} Leases = 2`, `Users = {"ann", "ben", "cy"} Leases = 9`},
		{tankModule, "Full = 4 Doses <- Small", "Full = 7 Doses = {1, 2, 5}"},
		{shopModule}, {poolModule},
		{tagModule, `Tags = {"x"}`, `Tags = {"x", "y", "z"}`},
		{pollModule, "Voters = {v1, v2}", "Voters = {v1, v2, v3, v4}"},
		{commitModule, "RM = {r1, r2}", "RM = {r1, r2, r3}"},
		{strings.Replace(mutexModule, "entries + 1", "1", 1), "N = 2", "N = 4"},
		{electionModule, "Nodes = {n1, n2}", "Nodes = {n1, n2, n3}"},
		{queueModule, "Jobs = {1, 2} Room = 1", "Jobs = {1, 2, 3, 4} Room = 3"},
		{ringModule, "N = 2", "N = 5"},
	} {
		small, large := loadModule(t, test[0], test[1]), loadModule(t, literals.Replace(test[0]), test[2])
		stopped := 0
		for seed := range uint64(12) {
			random := rand.New(rand.NewPCG(seed, 50))
			log := partialLog(t, walk(t, large, nil, "", random, 10), random)
			if !strings.Contains(log, "event") {
				continue
			}
			a, err := follow.Explain(small, strings.NewReader(log), nil, nil, "")
			switch {
			case err != nil:
				t.Errorf("seed %d: %v\n%s", seed, err, log)
			case a.Undecided != "":
				stopped++
			case a.Refusal != nil:
				t.Errorf("seed %d: line %d: %s\n%s", seed, a.Refusal.Line.Number, a.Refusal.Why, log)
			}
		}
		if stopped == 0 {
			t.Errorf("no log was larger than the module\n%s", test[0])
		}
	}
}

// A log is not rejected for the constants of a configuration, and a node never stands for another one of the log.
func TestConstantsOfModules(t *testing.T) {
	const valid, invalid, outside = "EXPLAINED:", "REFUSED:", "may be outside the range"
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
		{lease, "Take node=ann;Drop node=ann;Take node=ann;Drop node=ann;Take node=ann", "may depend on Leases", ""},
		{[2]string{commitModule, "RM = {r1, r2, r3}"}, "Prepare node=r1;Abort node=r2;Commit", invalid, ""},
		{[2]string{mutexModule, "N = 2"}, "Enter node=2;Exit node=2;Enter node=1;Exit node=1;Enter node=1;Enter node=2",
			invalid, ""},
		{[2]string{petersonModule, ""}, "Enter node=1;Exit node=1;Enter node=0;Exit node=0;Enter node=0;Enter node=1",
			invalid, ""},
		{[2]string{electionModule, "Nodes = {n1, n2, n3}"}, "Win node=n1;Win node=n2", invalid, ""},
		{[2]string{strings.Replace(leaseModule, "count < Leases", "TRUE", 1), "Users = {u1, u2} Leases = 2"},
			"Take node=u1 count=1;Take node=u2 count=9", "NOT DECIDED", ""},
		{[2]string{strings.Replace(leaseModule, "count < Leases", "TRUE", 1) + "\nFew == count < 4",
			"Users = {u1, u2} Leases = 2 CONSTRAINT Few"}, "Take count=101", outside, ""},
		{[2]string{`VARIABLE q Init == q = <<"a", "b">> Pop == q # <<>> /\ q' = Tail(q) Next == Pop`, ""},
			"Pop;Pop;Pop", "may depend on q", ""},
		{[2]string{`VARIABLE s Init == s = {"a"} Pop == \E x \in s : s' = s \ {x} Next == Pop`, ""},
			"Pop;Pop", "may need a larger set", ""},
		{poll, "Yes node=v1;No node=v1", invalid, ""},
		{lease, "Take node=ann count=40", "count = 40 may be outside", invalid},
		{lease, "Take node=ann;Drop node=ann;Take node=ben;Take node=ann", invalid, ""},
		{lease, "Take node=cy owner=cy", "read as cy is ann", "NOT DECIDED"},
		{lease, "Take node=cy owner=ann", "has no node cy,", valid},
		{lease, "Take node=ann;Drop node=ann;Take node=cy owner=ann", "has no node cy,", valid},
		{lease, "Take node=cy pc=in;Drop node=cy pc=out", valid, ""},
		{lease, "Take node=cy count=1;Drop node=cy count=0", "may depend on Leases", valid},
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
		{shop, "Sell;Sell;Sell;Sell;Buy stock=1", "may depend on Most, stock", ""},
		{shop, "Buy stock=1;Buy stock=2;Buy stock=3;Buy stock=4", "may depend on Most", ""},
		{shop, "Move shelf=top;Sell shelf=top", "NOT DECIDED", ""},
		{shop, "Sell stock=1;Sell stock=2;Buy", "may depend on Most, stock", valid},
		{[2]string{strings.ReplaceAll(giftModule, `"nobody"`, `"Nil"`), "People = {p1, p2, p3}"},
			"Give node=1 gave=1;Give node=2 gave=2;Give node=3 gave=3;Thank node=1", "", valid},
		{lease, "Take owner=a", "NOT DECIDED", ""},
		{lease, "Take pc=locked", "NOT DECIDED", ""},
		{lease, "Take node=ann pc=locked", "pc = locked may be outside the range", ""},
		{lease, "Take node=ann pc=7", "ignored keys pc", ""},
		{pool, "Start node=w1 st=busy;Stop node=w1 st=idle", valid, ""},
		{pool, "Write hist=[1];Write hist=[1,7]", outside, ""},
		{pool, `Start started=["a"]`, "NOT DECIDED", ""},
		{[2]string{strings.Replace(poolModule, "{1, 2}", "{5, 9}", 1), ""}, "Write hist=[3]", outside, ""},
		{[2]string{strings.Replace(poolModule, "{1, 2}", "5..6", 1), ""}, "Write hist=[3]", outside, ""},
		{[2]string{tankModule, "Full = 9 Doses = {4, 5}"}, "Fill level=4;Fill level=6", outside, ""},
		{[2]string{strings.Replace(poolModule, "{1, 2}", "1..3", 1), ""}, "Write hist=[-5]", outside, ""},
		{tank, "Drain drained=37 level=90", "NOT DECIDED", ""},
		{pool, "Start node=w2;Start node=w1;Stop node=w2", valid, ""},
		{pool, "Start node=w1;Stop node=w2", "same argument of Stop", valid},
		{tank, "Drain drained=37", outside, ""},
		{tank, "Fill level=2;Fill level=3;Fill level=30", outside, ""},
		{tank, "Fill level=2;Fill level=1;Drain level=0", "may depend on Full", valid},
		{[2]string{tagModule, `Tags = {"x"}`}, "Set;Get seen=y", outside, ""},
		{[2]string{tagModule, `Tags = {"x", "y"}`}, "Set tag=x;Get seen=y", invalid, ""},
	} {
		t.Run(test.log, func(t *testing.T) {
			entry := loadModule(t, test.module[0], test.module[1])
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
