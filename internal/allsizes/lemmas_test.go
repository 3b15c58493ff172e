package allsizes_test

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"unsafe"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/slowtest"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/models/voting"
	"github.com/mcheck/mcheck/spec"
	"github.com/mcheck/mcheck/tla"
)

// filesOf returns a copy of the TLA+ files of an entry.
func filesOf(t *testing.T, e *catalog.Entry) fstest.MapFS {
	t.Helper()
	files := fstest.MapFS{}
	names, _ := fs.Glob(e.Module().Files, "*")
	for _, name := range names {
		text, err := fs.ReadFile(e.Module().Files, name)
		if err != nil {
			t.Fatal(err)
		}
		files[name] = &fstest.MapFile{Data: text}
	}
	return files
}

func check(t *testing.T, files fs.FS, module string) *explorer.Result {
	t.Helper()
	model, err := tla.Model(module, tla.Options{FS: files})
	if err != nil {
		t.Fatal(err)
	}
	r, err := explorer.Check(t.Context(), model, explorer.CheckOptions{Options: explorer.Options{Workers: 1}})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// values collects the elements of TLA+ sets and functions, by variable.
type values map[string][]string

func (v values) add(variable, format string, args ...any) {
	v[variable] = append(v[variable], fmt.Sprintf(format, args...))
}

// state returns a conjunction that gives each variable its value.
func (v values) state(functions, sets string, others ...string) string {
	for name := range strings.FieldsSeq(functions) {
		others = append(others, name+" = ("+strings.Join(v[name], " @@ ")+")")
	}
	for name := range strings.FieldsSeq(sets) {
		others = append(others, name+" = {"+strings.Join(v[name], ", ")+"}")
	}
	return strings.Join(others, ` /\ `)
}

func setOf[I spec.IndexType](s spec.Subset[I]) string {
	var all []string
	for i := range s.All() {
		all = append(all, fmt.Sprintf(`"%v"`, i))
	}
	return "{" + strings.Join(all, ", ") + "}"
}

func orNone[I spec.IndexType](i I, none string) string {
	if spec.None(i) {
		return none
	}
	return fmt.Sprintf(`"%v"`, i)
}

// compareLemmas evaluates each lemma of the Go model, and the definition of the same name in the module, in random
// type-correct states. Most of these are unreachable, and each lemma must be true in some and false in others.
func compareLemmas[S any](
	t *testing.T, e *catalog.Entry, sizes map[string]int, module, constants string, inTLA func(*S) string,
) {
	t.Helper()
	const samples = 400
	c, err := e.Constants(sizes, "")
	if err != nil {
		t.Fatal(err)
	}
	model, err := e.New(c)
	if err != nil {
		t.Fatal(err)
	}
	induction := model.Untyped().Induction
	random := rand.New(rand.NewPCG(1, 2))
	var initial strings.Builder
	trueIn := values{}
	for k := range samples {
		s, sparseness := new(S), map[string]float64{}
		for _, variable := range induction.States {
			choices := variable.Values()
			n := choices.Load(unsafe.Pointer(s))
			if sparseness[variable.Name] == 0 {
				sparseness[variable.Name] = []float64{0.1, 0.7, 0.9}[random.IntN(3)]
			}
			if random.Float64() < sparseness[variable.Name] { // the first value is the empty set
				n = 1
			} else if random.IntN(2) == 0 {
				n = min(n, 4)
			}
			choices.Set(unsafe.Pointer(s), random.IntN(n))
		}
		fmt.Fprintf(&initial, "  \\/ sample = %d /\\ %s\n", k, inTLA(s))
		for _, lemma := range induction.Lemmas {
			holds := true
			for _, part := range lemma.Cases {
				holds = holds && part.Check(unsafe.Pointer(s)) == nil
			}
			if holds {
				trueIn.add(lemma.Name, "%d", k)
			}
		}
	}
	text := fmt.Sprintf("---- MODULE Compare ----\nEXTENDS %s, TLC, Naturals\nVARIABLE sample\nFew == 0..2\n"+
		"Samples ==\n%sStay == UNCHANGED <<vars, sample>>\n", module, &initial)
	config := "INIT Samples NEXT Stay CONSTANTS " + constants + " INVARIANTS"
	for _, lemma := range induction.Lemmas {
		if n := len(trueIn[lemma.Name]); n < 5 || n > samples-5 {
			t.Errorf("%s is true in %d of %d states, which compares too little", lemma.Name, n, samples)
		}
		text += fmt.Sprintf("Same%s == %[1]s <=> sample \\in {%s}\n", lemma.Name, strings.Join(trueIn[lemma.Name], ", "))
		config += " Same" + lemma.Name
	}
	files := filesOf(t, e)
	files["Compare.tla"] = &fstest.MapFile{Data: []byte(text + "====\n")}
	files["Compare.cfg"] = &fstest.MapFile{Data: []byte(config + " TypeOK")}
	if r := check(t, files, "Compare.tla"); r.Verdict != explorer.Holds || r.Distinct != samples {
		t.Errorf("%v in %d states: %+v", r.Verdict, r.Distinct, r.Violation())
	}
}

func TestLemmasOfTwoPhaseCommitAgree(t *testing.T) {
	compareLemmas(t, &twopc.Protocol, map[string]int{"rms": 3}, "TwoPhaseProof", `RM = {"r1", "r2", "r3"}`,
		func(s *twopc.State) string {
			v := values{}
			for r := range spec.NewDomain[twopc.RM](3).All() {
				v.add("rmState", `"%v" :> "%v"`, r, s.RMState.Get(r))
				if s.Msgs.Prepared.Has(r) {
					v.add("msgs", `[type |-> "Prepared", rm |-> "%v"]`, r)
				}
			}
			if s.Msgs.Commit {
				v.add("msgs", `[type |-> "Commit"]`)
			}
			if s.Msgs.Abort {
				v.add("msgs", `[type |-> "Abort"]`)
			}
			return v.state("rmState", "msgs", fmt.Sprintf(`tmState = "%v"`, s.TMState), "tmPrepared = "+setOf(s.TMPrepared))
		})
}

const ballotConstants = `Acceptor = {"a1", "a2", "a3"} Value = {"v1", "v2"} Bug = "none" Ballot <- Few`

var (
	ballotSizes = map[string]int{"acceptors": 3, "values": 2, "ballots": 3}
	acceptors   = spec.NewDomain[voting.Acceptor](3)
)

func TestLemmasOfVotingAgree(t *testing.T) {
	compareLemmas(t, &voting.Protocol, ballotSizes, "VotingProof", ballotConstants, func(s *voting.State) string {
		v := values{}
		for a := range acceptors.All() {
			var votes []string
			for b, voted := range s.Votes.Get(a) {
				for value := range voted.All() {
					votes = append(votes, fmt.Sprintf(`<<%d, "%v">>`, b, value))
				}
			}
			v.add("votes", `"%v" :> {%s}`, a, strings.Join(votes, ", "))
			v.add("maxBal", `"%v" :> (%d)`, a, s.MaxBal.Get(a))
		}
		return v.state("votes maxBal", "")
	})
}

func TestLemmasOfPaxosAgree(t *testing.T) {
	slowtest.Skip(t)
	compareLemmas(t, &paxos.Protocol, ballotSizes, "PaxosProof", ballotConstants+" None = None",
		func(s *paxos.State) string {
			v := values{}
			for a := range acceptors.All() {
				v.add("maxBal", `"%v" :> (%d)`, a, s.MaxBal.Get(a))
				v.add("maxVBal", `"%v" :> (%d)`, a, s.MaxVBal.Get(a))
				v.add("maxVal", `"%v" :> %s`, a, orNone(s.MaxVal.Get(a), "None"))
			}
			for b := range s.Msgs {
				addBallot(v, b, &s.Msgs[b])
			}
			return v.state("maxBal maxVBal maxVal", "msgs", "restarts = 0")
		})
}

func addBallot(v values, b int, sent *paxos.Sent) {
	const promise = `[type |-> "1b", bal |-> %d, acc |-> "%v", mbal |-> %d, mval |-> %s]`
	if sent.Phase1a {
		v.add("msgs", `[type |-> "1a", bal |-> %d]`, b)
	}
	for value := range sent.Phase2a.All() {
		v.add("msgs", `[type |-> "2a", bal |-> %d, val |-> "%v"]`, b, value)
	}
	for a := range acceptors.All() {
		if sent.Phase1b.At(a).NoVote {
			v.add("msgs", promise, b, a, -1, "None")
		}
		for earlier, voted := range sent.Phase1b.At(a).Votes {
			for value := range voted.All() {
				v.add("msgs", promise, b, a, earlier, orNone(value, "None"))
			}
		}
		for value := range sent.Phase2b.Get(a).All() {
			v.add("msgs", `[type |-> "2b", bal |-> %d, acc |-> "%v", val |-> "%v"]`, b, a, value)
		}
	}
}

func TestLemmasOfElectionsAgree(t *testing.T) {
	compareLemmas(t, &raft.Protocol, map[string]int{"nodes": 3, "terms": 2, "log": 0}, "ElectionsProof",
		`Server = {"s1", "s2", "s3"} Nil = Nil Bug = "none"`, func(s *raft.State) string {
			v := values{}
			for i := range spec.NewDomain[raft.Server](3).All() {
				n := s.Server.At(i)
				role := slices.Index([]raft.Role{raft.Follower, raft.Candidate, raft.Leader}, n.Role)
				v.add("currentTerm", `"%v" :> %d`, i, n.CurrentTerm)
				v.add("votedFor", `"%v" :> %s`, i, orNone(n.VotedFor, "Nil"))
				v.add("state", `"%v" :> %q`, i, []string{"Follower", "Candidate", "Leader"}[role])
				v.add("votesGranted", `"%v" :> %s`, i, setOf(n.VotesGranted))
			}
			for m := range s.Messages.All() {
				if m.Granted {
					v.add("votes", `[from |-> "%v", to |-> "%v", term |-> %d]`, m.From, m.To, m.Term)
				}
			}
			return v.state("currentTerm votedFor state votesGranted", "votes elected")
		})
}

func TestRaftRefinesItsElections(t *testing.T) {
	slowtest.Skip(t)
	three := []string{"{s1, s2}", "{s1, s2, s3}", "MaxTerm       = 2", "MaxTerm = 1", "MaxLog        = 1", "MaxLog = 0"}
	for name, c := range map[string]struct {
		changes []string
		verdict explorer.Verdict
	}{
		"two servers with logs": {nil, explorer.Holds},
		"three servers":         {three, explorer.Holds},
		"double-vote":           {slices.Concat(three, []string{`"none"`, `"double-vote"`}), explorer.Violated},
	} {
		files := filesOf(t, &raft.Protocol)
		config := files["RaftElections.cfg"]
		config.Data = []byte(strings.NewReplacer(c.changes...).Replace(string(config.Data)))
		r := check(t, files, "RaftElections.tla")
		if t.Logf("%s: %d states", name, r.Distinct); r.Verdict != c.verdict {
			t.Errorf("%s: got %v, expected %v", name, r.Verdict, c.verdict)
		}
	}
}
