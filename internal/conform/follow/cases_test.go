package follow_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/conform/follow"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// events expands "Get node=r1;Write" to a JSON log of one program.
func events(short string) string {
	log := `{"program":"p"}`
	for event := range strings.SplitSeq(short, ";") {
		words := strings.Fields(event)
		log += fmt.Sprintf("\n{\"event\":%q", words[0])
		for _, word := range words[1:] {
			key, value, _ := strings.Cut(word, "=")
			log += fmt.Sprintf(",%q:%q", key, value)
		}
		log += "}"
	}
	return log
}

// No rejection is due to the size of a model, no success is due to a loose reading, and real faults are rejected.
func TestSizesAndReadings(t *testing.T) {
	slowtest.Skip(t)
	const (
		valid, invalid, open = "EXPLAINED:", "REFUSED:", "NOT DECIDED:"
		vote                 = "HandleRequestVoteRequest node=1 granted=true "
	)
	file := func(name string) string { return fixture(t, "cases/"+name) }
	r, outbox, cache := &raft.Protocol, &outboxEntry, &cacheEntry
	for _, test := range []struct {
		name         string
		model        *catalog.Entry
		log, mapFile string
		want         []string
	}{
		{"four elections", r, file("f1-passing.jsonl"), "", []string{valid, "steps that are not in the log"}},
		{"four elections with terms", r, file("f1-with-terms.jsonl"), "", []string{valid}},
		{"four guessed elections", r, file("f1-passing.log"), "", []string{valid}},
		{"four mapped elections", r, file("f1-passing.log"), file("f1-suggested.map"), []string{valid}},
		{"mixed readings", r, file("f2-double-vote.jsonl"), "", []string{open, "currentTerm of Timeout"}},
		{"all before", r, events("Timeout node=0 currentTerm=0;Timeout node=0 currentTerm=1"), "", []string{valid}},
		{"a reading for each field", r, events("Timeout node=0 currentTerm=0 role=candidate"), "",
			[]string{open, "currentTerm of Timeout", "role of Timeout"}},
		{"a reading for each event", r,
			events("Timeout node=0 currentTerm=0 role=follower;BecomeLeader node=0 role=leader"), "", []string{valid}},
		{"two votes with one currentTerm", r, events(vote + "from=0 currentTerm=1;" + vote + "from=2 currentTerm=1"), "",
			[]string{open, "currentTerm of HandleRequestVoteRequest"}},
		{"two votes with votedFor", r,
			events(vote + "from=0 currentTerm=1 votedFor=0;" + vote + "from=2 currentTerm=1 votedFor=2"), "", []string{open}},
		{"two votes in term 0", r, events(vote + "from=0 currentTerm=0;" + vote + "from=2 currentTerm=0"), "",
			[]string{open}},
		{"votes logged on arrival", r, events(vote + "from=0 currentTerm=0;" + vote + "from=2 currentTerm=1"), "",
			[]string{valid}},
		{"late vote logged on arrival", r, events("Timeout node=0;BecomeLeader node=0;HandleAppendEntriesRequest node=1;" +
			vote + "from=0 currentTerm=1;" + vote + "from=2 currentTerm=1"), "", []string{valid}},
		{"state of a leader", r, events("Timeout node=0") + `
			{"event":"BecomeLeader","node":0,"role":"leader","votesGranted":[1,0],"nextIndex":[1,1,1]}`, "",
			[]string{valid, "ignored keys nextIndex"}},
		{"votes in another order", r, events("Timeout node=0") + `
			{"event":"BecomeLeader","node":0,"role":"candidate","votesGranted":[1,0]}`, "", []string{valid}},
		{"object in a message", r, events("Timeout node=0;BecomeLeader node=0") + `
			{"event":"HandleAppendEntriesRequest","node":1,"entry":{"term":1}}`, "", []string{valid, "ignored keys entry"}},
		{"entry of a map", outbox, `{"event":"PlaceOrder","orders":{"a":20}}`, "", []string{valid, "ignored keys orders.a"}},
		{"entries of a map", outbox, `{"event":"PlaceOrder","orders":{"a":20,"b":20}}`, "", []string{invalid}},
		{"nested key", outbox, `{"event":"Consume","pending":{"amount":20}}`, "", []string{invalid}},
		{"nested capital key", outbox, `{"event":"Consume","pending":{"Amount":20}}`, "",
			[]string{open, `"pending.Amount" means "amount"`}},
		{"capital keys at both levels", outbox, `{"event":"Publish","Topic":[{"AMOUNT":20}]}`, "", []string{open, "Topic"}},
		{"valid nested keys", outbox, `{"event":"Consume","pending":{"Amount":10,"fee":1}}`, "",
			[]string{valid, "ignored keys pending.fee (Consume) "}},
		{"double vote", r, events(vote + "from=0 term=1;" + vote + "from=2 term=1"), "", []string{invalid}},
		{"leader without votes", r, events("Timeout node=0;" + vote + "from=0;Timeout node=2;BecomeLeader node=2"), "",
			[]string{invalid}},
		{"long batch", r, events("Timeout node=0;BecomeLeader node=0;" +
			"HandleAppendEntriesRequest node=1 entries=5 success=true"), "", []string{valid}},
		{"capital variable", r, `{"event":"Timeout","node":0,"CurrentTerm":1}` + "\n" + `{"event":"BecomeLeader","node":0}`,
			"", []string{valid}},
		{"string node", cache, file("valid-node.log"), "", []string{valid}},
		{"two string nodes", cache, events("Get node=r1;Get node=r2;Write node=db;Deliver node=r1"), "", []string{valid}},
		{"busy string node", cache, events("Get node=r1;Get node=r1;Deliver"), "", []string{invalid}},
		{"third string node", cache, events("Get node=r1;Get node=r3"), "", []string{open, "r3"}},
		{"capital key", outbox, file("double-charge.log"), "", []string{open, `"Balance"`}},
		{"valid capital key", outbox, events("PlaceOrder id=a;Consume Balance=10"), "",
			[]string{valid, "ignored keys id (PlaceOrder) ", "not in the log: 1 Publish"}},
		{"double charge", outbox, file("double-charge-lower.log"), "", []string{invalid, "log violates NoDoubleCharge"}},
		{"three orders", outbox, file("three-orders.log"), "", []string{open, "2 instances of PlaceOrder"}},
		{"repeated order", outbox, events("PlaceOrder id=a;PlaceOrder id=b;PlaceOrder id=a"), "", []string{invalid}},
		{"bound", &counter, events("Alarm"), "", []string{open, "ticks < 2"}},
		{"range", &counter, events("Tick;Set value=7"), "", []string{open, "value = 7"}},
		{"bound of a logged step", &counter, events("Tick;Tick;Tick;Open;Close;Close"), "", []string{invalid}},
		{"node as the argument", &twopc.Protocol, events("RMPrepare node=r1;TMRcvPrepared node=r1"), "", []string{valid}},
		{"vote of another node", &twopc.Protocol, events("RMPrepare node=r2;RMChooseToAbort node=r1;TMRcvPrepared node=r1"),
			"", []string{invalid}},
		{"commit after abort", &twopc.Protocol, events("TMAbort;TMCommit"), "", []string{invalid}},
		{"abort after prepare", &twopc.Protocol, events("RMPrepare node=r1;RMChooseToAbort node=r1"), "",
			[]string{invalid}},
		{"guessed node", &twopc.Protocol, events("RMPrepare node=x;RMChooseToAbort node=x"), "",
			[]string{open, "node x"}},
		{"named coordinator", &twopc.Protocol, events("RMPrepare node=shop;TMAbort node=boss;RMRcvAbortMsg node=shop"),
			"", []string{valid, "boss is TM"}},
		{"invalid for any names", &twopc.Protocol, events("TMAbort node=boss;RMRcvCommitMsg node=shop"), "",
			[]string{invalid}},
		{"four nameless nodes", &twopc.Protocol, events("RMPrepare;RMPrepare;RMPrepare;RMPrepare"), "", []string{open}},
		{"fourth node", &twopc.Protocol, events("RMPrepare node=r1;RMPrepare node=r4"), "", []string{open, "r4"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			patterns, err := follow.ParsePatterns(test.mapFile)
			if err != nil {
				t.Fatal(err)
			}
			a, err := follow.Explain(test.model, strings.NewReader(test.log), patterns, nil, "")
			if err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			if err := display.FollowedText(&out, display.Followed{Answer: a}); err != nil {
				t.Fatal(err)
			}
			for _, want := range test.want {
				if !strings.Contains(strings.Join(strings.Fields(out.String()), " ")+" ", want) {
					t.Errorf("no %q in\n%s", want, out.String())
				}
			}
		})
	}
}

// without deletes a key from one line, or from all lines if at is negative.
func without(t *testing.T, lines []string, at int, random *rand.Rand) (key string, rest []string) {
	t.Helper()
	objects := make([]map[string]json.RawMessage, len(lines))
	for k, line := range lines {
		if err := json.Unmarshal([]byte(line), &objects[k]); err != nil {
			t.Fatal(err)
		}
	}
	from := at
	if at < 0 {
		from = random.IntN(len(lines))
	}
	keys := slices.Sorted(maps.Keys(objects[from]))
	key = keys[random.IntN(len(keys))]
	for k, object := range objects {
		if at < 0 || k == at {
			delete(object, key)
		}
		text, err := json.Marshal(object)
		if err != nil {
			t.Fatal(err)
		}
		rest = append(rest, string(text))
	}
	return key, rest
}

// Deleting a field from a valid log never leads to a rejection, also if the log is larger than the default model.
func TestDeletedField(t *testing.T) {
	slowtest.Skip(t)
	elections := told{func(s explorer.Step) bool { return s.Action == "BecomeLeader" || isMessage(s) }, always}
	for _, test := range []struct {
		name   string
		model  *catalog.Entry
		given  map[string]int
		log    told
		length int
	}{
		{"raft", &raft.Protocol, nil, everything, 30},
		{"larger raft", &raft.Protocol, map[string]int{"nodes": 4, "terms": 6, "log": 4}, everything, 40},
		{"raft without timeouts", &raft.Protocol, map[string]int{"terms": 6, "log": 0}, elections, 25},
		{"twopc", &twopc.Protocol, nil, actions, 15},
		{"larger twopc", &twopc.Protocol, larger(&twopc.Protocol), actions, 20},
		{"outbox", &outboxEntry, nil, actions, 15},
		{"cache", &cacheEntry, nil, actions, 12},
	} {
		t.Run(test.name, func(t *testing.T) {
			valid := 0
			for seed := range uint64(8) {
				random := rand.New(rand.NewPCG(seed, 6))
				lines := test.log.lines(walk(t, test.model, test.given, "", random, test.length))
				for _, at := range []int{-1, random.IntN(len(lines))} {
					key, rest := without(t, lines, at, random)
					log := strings.Join(rest, "\n")
					a, err := follow.Explain(test.model, strings.NewReader(log), nil, nil, "")
					switch {
					case err != nil && key != "node" && key != "event":
						t.Errorf("seed %d without %s: %v", seed, key, err)
					case err != nil || a.Undecided != "":
					case a.Refusal != nil:
						t.Errorf("seed %d without %s: line %d: %s\n%s", seed, key, a.Refusal.Line.Number, a.Refusal.Why, log)
					default:
						valid++
					}
				}
			}
			if valid == 0 {
				t.Error("no log was valid")
			}
		})
	}
}

// larger returns constants that exceed the default sizes by one.
func larger(e *catalog.Entry) map[string]int {
	given := map[string]int{}
	for _, p := range e.Params {
		if !p.Switch && p.Choices == nil && 1 < p.Default && p.Default < p.Max {
			given[p.Name] = p.Default + 1
		}
	}
	return given
}
