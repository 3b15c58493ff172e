package mcp

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/motion"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/internal/ui/web"
	"github.com/mcheck/mcheck/models/bully"
	"github.com/mcheck/mcheck/models/paxos"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

type voter struct {
	Term, Votes, Crashes int8
	Voted                bool
}

// voting has a server that votes once in each term, unless a restart forgets the vote.
func voting(name string, forgets bool) *catalog.Entry {
	params := []catalog.Param{
		{Name: "terms", Min: 1, Max: 4, Default: 2, Bound: true}, {Name: "crashes", Max: 2, Bound: true},
	}
	return &catalog.Entry{Name: name, Params: params, New: func(c catalog.Constants) (spec.Checkable, error) {
		advance := func(s *voter) bool {
			if int(s.Term) == c.Int("terms") {
				return false
			}
			*s = voter{Term: s.Term + 1, Crashes: s.Crashes}
			return true
		}
		vote := func(s *voter) bool {
			if s.Voted {
				return false
			}
			s.Voted, s.Votes = true, s.Votes+1
			return true
		}
		restart := func(s *voter) bool {
			if int(s.Crashes) == c.Int("crashes") {
				return false
			}
			s.Crashes, s.Voted = s.Crashes+1, s.Voted && !forgets
			return true
		}
		once := func(s *voter) error {
			if s.Votes > 1 {
				return errors.New("two votes in one term")
			}
			return nil
		}
		return spec.Model[voter]{
			Name: name, Init: spec.Only(voter{}), AllowDeadlock: true,
			Actions:    []spec.Action[voter]{spec.Do("Advance", advance), spec.Do("Vote", vote), spec.Do("Restart", restart)},
			Properties: []spec.Property[voter]{spec.Invariant("OneVote", once)},
		}, nil
	}}
}

// forgetful returns an edited copy that only a crash exposes.
func forgetful() catalog.Entry {
	e := *voting("forgetful", true)
	e.Original, e.Sources = voting("voting", false), fstest.MapFS{}
	catalog.SetCopy(&e, &catalog.Copy{FS: e.Sources, Changes: []catalog.Change{{Part: variant.Rules}}})
	e.New = variant.Adapt(new(e), e.New, func(variant.Changed) string { return "" })
	return e
}

// inquiry is a question, or a check of an edit, and whether the protocol has a run that answers it.
type inquiry struct {
	model, bug   string
	constants    map[string]int
	reach, given string
	partition    string
	progress     string // the temporal property that is asked about under the partition
	run          bool
	blocks       bool // the run violates a temporal property
}

func (a inquiry) flags() (words []string) {
	for _, name := range slices.Sorted(maps.Keys(a.constants)) {
		words = append(words, fmt.Sprintf("--%s=%d", name, a.constants[name]))
	}
	for flag, value := range map[string]string{
		"bug": a.bug, "reach": a.reach, "given": a.given, "partition": a.partition, "property": a.progress,
	} {
		if value != "" {
			words = append(words, "--"+flag, value)
		}
	}
	return words
}

func (a inquiry) arguments() arguments {
	all := arguments{"model": a.model, "bug": a.bug, "timeout": "10m"}
	if a.partition != "" {
		all["partition"] = a.partition
	}
	if a.constants != nil {
		all["constants"] = a.constants
	}
	for name, value := range map[string]string{"reach": a.reach, "given": a.given} {
		if value != "" {
			all[name] = []string{value}
		}
	}
	return all
}

// doors are the ways of asking.
type doors struct {
	*testing.T
	program *cli.Program
	inquiry
	visitor func(context.Context, *explore.Service) error // of explore --web
}

// command runs a command, and returns its output in lower case and on one line.
func (d doors) command(words ...string) (string, int) {
	var out bytes.Buffer
	ctx := web.WithVisitor(d.Context(), d.visitor)
	status := d.program.Run(ctx, append([]string{"mcheck"}, words...), strings.NewReader(""), &out, &out)
	return strings.ToLower(strings.Join(strings.Fields(out.String()), " ")), status
}

func (d doors) tool(name string, all arguments, result any) {
	encoded, _ := json.Marshal(all)
	text, err := newTools(d.program).execute(d.Context(), toolCall{name, encoded})
	if err != nil {
		d.Fatalf("MCP's %s: %v", name, err)
	}
	if err := json.Unmarshal([]byte(text), result); err != nil {
		d.Fatalf("MCP's %s: %v", name, err)
	}
}

// page starts explore --web without the question, unless the page has no field for it, and asks there.
func (d doors) page() (view *explore.View) {
	r := explore.Request{Model: d.model, Bug: d.bug, Constants: map[string]string{}, Find: explore.Anything, Stage: true}
	for name, v := range d.constants {
		r.Constants[name] = fmt.Sprint(v)
	}
	started := d.inquiry
	if d.reach != "" {
		r.Find, r.Question, started.reach = "", &explore.Question{Reach: d.reach}, ""
	}
	d.visitor = func(ctx context.Context, s *explore.Service) (err error) {
		s.Time = 0
		view, err = s.Answer(ctx, r)
		return err
	}
	if out, status := d.command(slices.Concat([]string{"explore", d.model, "--web"}, started.flags())...); status != 0 {
		d.Fatal(out)
	}
	return view
}

// TestAllWaysAgree asks through check, explain, report with verify, the page and MCP.
func TestAllWaysAgree(t *testing.T) {
	half := motion.Copy(motion.Edit{Passes: motion.Half})
	half.Name = "motion" // as its models are called
	program := &cli.Program{
		Models: []catalog.Entry{raft.Protocol, twopc.Protocol, bully.Protocol, forgetful(), *half},
	}
	const split = `\E a, b \in RM : rmState[a] = committed /\ rmState[b] = aborted`
	const fourthTerm = `server[s1].role = leader /\ server[s1].currentTerm = 4`
	type sizes = map[string]int
	for name, a := range map[string]inquiry{
		"at the defaults":           {model: "twopc", reach: "tmState = committed", run: true},
		"never":                     {model: "twopc", constants: sizes{"rms": 2}, reach: split},
		"a name that needs a crash": {model: "twopc", reach: "tmDown", run: true},
		"a larger bound":            {model: "bully", reach: "processes[p1].leader = p1", run: true},
		"another constant typed":    {model: "raft", constants: sizes{"nodes": 2, "log": 0}, reach: fourthTerm, run: true},
		"that constant typed":       {model: "bully", constants: sizes{"crashes": 1}, reach: "processes[p1].leader = p1"},
		"a bug":                     {model: "twopc", bug: "lost-vote", reach: "tmState = aborted", run: true},
		"a given state":             {model: "twopc", constants: sizes{"rms": 2}, given: "msgs.commit", reach: "msgs.abort"},

		"a one-way link": {model: "twopc", partition: "r1 -> others", reach: "tmState = committed", run: true},
		"a broken link":  {model: "raft", partition: "s1 s2 | s2 s3", progress: "StableLeader", run: true, blocks: true},
		"a majority":     {model: "raft", partition: "s1 | others", progress: "StableLeader"},
		"a participant":  {model: "twopc", partition: "r1 | others", progress: "Termination", run: true, blocks: true},

		"an edit":                    {model: "motion", run: true},
		"an edit at its typed size":  {model: "motion", constants: sizes{"nodes": 3}, run: true},
		"an edit that needs a crash": {model: "forgetful", run: true},
		"with its defaults typed":    {model: "forgetful", constants: sizes{"terms": 2}, run: true},
		"with crashes ruled out":     {model: "forgetful", constants: sizes{"crashes": 0}, run: true},
	} {
		t.Run(name, func(t *testing.T) { doors{T: t, program: program, inquiry: a}.compare() })
	}
}

func (d doors) compare() {
	verdicts := map[bool]string{true: "violated", false: "holds"}
	statuses := map[bool]int{true: 12, false: 0}
	if d.blocks {
		statuses[true] = 13
	}
	if d.reach != "" {
		verdicts, statuses = map[bool]string{true: "shown", false: "unreachable"}, map[bool]int{true: 0, false: 14}
	}
	checked, status := d.command(append([]string{d.model}, d.flags()...)...)
	if status != statuses[d.run] {
		d.Fatalf("check has status %d, expected %d: %s", status, statuses[d.run], checked)
	}
	explained, status := d.command(append([]string{"explain", d.model}, d.flags()...)...)
	if (status == 0) != d.run {
		d.Errorf("explain has status %d: %s", status, explained)
	}

	dir := d.TempDir()
	report := []string{"report", d.model, "--short", "--proof=none", "--out", dir}
	reported, status := d.command(append(report, d.flags()...)...)
	if status != statuses[d.run] {
		d.Errorf("report has status %d: %s", status, reported)
	}
	verified, status := d.command("verify", dir)
	if status != 0 {
		d.Errorf("verify has status %d: %s", status, verified)
	}

	var result struct{ Verdict string }
	request := d.arguments()
	if d.progress != "" {
		request["liveness"] = true
	}
	if d.tool("check", request, &result); result.Verdict != verdicts[d.run] {
		d.Errorf("MCP's check says %s, expected %s", result.Verdict, verdicts[d.run])
	}
	views, all := map[string]*explore.View{"MCP's explore": {}}, d.arguments()
	if d.reach == "" {
		all["find"] = cmp.Or(d.progress, explore.Anything)
	}
	d.tool("explore", all, views["MCP's explore"])
	if d.given == "" && d.partition == "" { // the page has no field for these
		views["the page"] = d.page()
	}
	for door, view := range views {
		if shown := len(view.Steps) > 1; shown != d.run {
			d.Errorf("%s shows %d states: %s", door, len(view.Steps), view.Answer)
		}
		if d.reach == "" {
			continue
		}
		headline, _, _ := strings.Cut(strings.ToLower(view.Answer), ": ")
		texts := map[string]string{"check": checked, "report": reported, "verify": verified}
		if !d.run {
			texts["explain"] = explained
		}
		for command, text := range texts { // the terminal's headline is read without the question, so it says more
			if !strings.Contains(strings.Replace(text, "yes, this can happen", "yes", 1), headline) {
				d.Errorf("%s says %q, but %s says: %s", door, headline, command, text)
			}
		}
	}
}

// Once the coordinator has aborted, nobody commits; from the start, someone can.
func TestPageAsksFromItsState(t *testing.T) {
	program := &cli.Program{Models: []catalog.Entry{twopc.Protocol}}
	visitor := func(ctx context.Context, s *explore.Service) error {
		r := explore.Request{Model: "twopc", Constants: map[string]string{"rms": "2"}}
		for _, c := range []struct {
			reach, says string
			states      int
		}{
			{"tmState = aborted", "from the start", 2},
			{"rmState[r1] = committed", "what can follow state 1", 2},
			{"rmState[r1] = prepared", "what can follow state 1", 3},
		} {
			r.Question = &explore.Question{Reach: c.reach}
			view, err := s.Answer(ctx, r)
			if err != nil {
				return err
			}
			if len(view.Steps) != c.states || view.Steps[1].Label != "TMAbort" || !strings.Contains(view.Answer, c.says) {
				t.Errorf("%s: %d states, expected %d: %s", c.reach, len(view.Steps), c.states, view.Answer)
			}
			r.Constants, r.Chosen, r.Path = view.Constants, view.Chosen, view.Path
		}
		return nil
	}
	if out, status := (doors{T: t, program: program, visitor: visitor}).command("explore", "twopc", "--web"); status != 0 {
		t.Error(out)
	}
}

func TestStory(t *testing.T) {
	d := doors{T: t, program: &cli.Program{Models: []catalog.Entry{paxos.Protocol}}}
	for story, want := range map[string]string{
		"A: p1 a1(x) p2 a2(x)\nB: p1 p2\nC:": "shown",
		"A: p1 a1(x) p2 a2(y)\nB: p1 p2\nC:": "unreachable", // A has reported x
	} {
		var result struct{ Verdict string }
		if d.tool("check", arguments{"model": "paxos", "story": story}, &result); result.Verdict != want {
			t.Errorf("%q: got %s, expected %s", story, result.Verdict, want)
		}
	}
}

func TestPartition(t *testing.T) {
	d := doors{T: t, program: &cli.Program{Models: []catalog.Entry{twopc.Protocol}}}
	for sides, possible := range map[string]bool{"r1 | others": false, "r2 | others": true} {
		asked := arguments{"model": "twopc", "partition": sides, "reach": []string{`r1 \in tmPrepared`}}
		var result struct{ Verdict string }
		if d.tool("check", asked, &result); result.Verdict != map[bool]string{true: "shown", false: "unreachable"}[possible] {
			t.Errorf("check with %s: got %s", sides, result.Verdict)
		}
		asked["reach"] = []string{"rmState[r1] = prepared"}
		var view struct{ Next []struct{ Label string } }
		if d.tool("explore", asked, &view); strings.Contains(fmt.Sprint(view), "TMRcvPrepared(r1)") != possible {
			t.Errorf("explore with %s: got %v", sides, view)
		}
	}
}
