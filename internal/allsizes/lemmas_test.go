package allsizes_test

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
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
		"FewTerms == 1..2\nSamples ==\n%sStay == UNCHANGED <<vars, sample>>\n", module, &initial)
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
		func(s *twopc.State) string { return twoPhase(s, spec.NewDomain[twopc.RM](3)) })
}

func twoPhase(s *twopc.State, rms spec.Domain[twopc.RM]) string {
	v := values{}
	for r := range rms.All() {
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
	const (
		constants = `Server = {"s1", "s2", "s3"} Nil = Nil Bug = "none" History = FALSE Term <- FewTerms Index <- FewTerms`
		vote      = `[type |-> "RequestVoteResponse", from |-> "%v", to |-> "%v", term |-> %d, granted |-> %s]`
		unread    = `log = [i \in Server |-> <<>>] /\ commitIndex = Zero /\ restarts = Zero /\ ` +
			`nextIndex = [i \in Server |-> Zero] /\ matchIndex = nextIndex /\ ` +
			`leaderOf = [t \in Term |-> Nil] /\ committed = leaderOf`
	)
	roles := map[raft.Role]string{raft.Follower: "Follower", raft.Candidate: "Candidate", raft.Leader: "Leader"}
	compareLemmas(t, &raft.Protocol, map[string]int{"nodes": 3, "terms": 2, "log": 0}, "RaftProof", constants,
		func(s *raft.State) string {
			v := values{}
			for i := range spec.NewDomain[raft.Server](3).All() {
				n := s.Server.At(i)
				v.add("currentTerm", `"%v" :> %d`, i, n.CurrentTerm)
				v.add("votedFor", `"%v" :> %s`, i, orNone(n.VotedFor, "Nil"))
				v.add("state", `"%v" :> %s`, i, roles[n.Role])
				v.add("votesGranted", `"%v" :> %s`, i, setOf(n.VotesGranted))
			}
			for m := range s.Messages.All() {
				if m.Type == raft.RequestVoteResponse {
					v.add("messages", vote, m.From, m.To, m.Term, strings.ToUpper(fmt.Sprint(m.Granted)))
				}
			}
			return v.state("currentTerm votedFor state votesGranted", "messages", unread)
		})
}

func TestLemmasOfRecoveryAgree(t *testing.T) {
	sizes := map[string]int{"rms": 2, "coordinator-crashes": 2, "participant-crashes": 1, "recovery": 1}
	const constants = `RM = {"r1", "r2"} CoordinatorCrashes = 2 ParticipantCrashes = 1 FalseSuspicions = 0 ` +
		`Recovery = TRUE Bug = "none"`
	rms := spec.NewDomain[twopc.RM](2)
	compareLemmas(t, &twopc.Protocol, sizes, "TwoPhaseRecoveryProof", constants, func(s *twopc.RecoveryState) string {
		v := values{}
		for r := range rms.All() {
			v.add("rmLog", `"%v" :> "%v"`, r, s.RMLog.Get(r))
			v.add("promised", `"%v" :> %d`, r, s.Promised.Get(r))
		}
		for _, c := range s.Successors.All() {
			of := values{}
			for r := range rms.All() {
				of.add("reports", `"%v" :> "%v"`, r, c.Reports.Get(r))
			}
			v.add("successors", `[state |-> "%v", down |-> FALSE, reports |-> %s]`,
				c.State, strings.Join(of["reports"], " @@ "))
		}
		return v.state("rmLog promised", "rmDown", twoPhase(&s.State, rms), `tmDown = FALSE /\ crashes = 0`,
			"suspicions = 0", "successors = <<"+strings.Join(v["successors"], ", ")+">>")
	})
}

// TwoPhaseRecoveryProof repeats Next, so an action that is added to the module must be added there too.
func TestProofOfRecoveryCoversTheModule(t *testing.T) {
	slowtest.Skip(t)
	files := filesOf(t, &twopc.Protocol)
	files["Covers.tla"] = &fstest.MapFile{Data: []byte(
		"---- MODULE Covers ----\nEXTENDS TwoPhaseRecoveryProof\nBounded == R!Spec\n====\n")}
	files["Covers.cfg"] = &fstest.MapFile{Data: []byte(`SPECIFICATION Bounded PROPERTY Spec CHECK_DEADLOCK FALSE
CONSTANTS RM = {r1} CoordinatorCrashes = 2 ParticipantCrashes = 1 FalseSuspicions = 1 Recovery = TRUE Bug = "none"`)}
	if r := check(t, files, "Covers.tla"); r.Verdict != explorer.Holds {
		t.Errorf("%v: %+v", r.Verdict, r.Violation())
	}
}
