package cli

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/reservation"
	"github.com/mcheck/mcheck/internal/check/search"
	"github.com/mcheck/mcheck/internal/check/variant"
	"github.com/mcheck/mcheck/internal/dev/polling"
	"github.com/mcheck/mcheck/tla"
)

// optionKind says what an option may do to a verdict.
type optionKind int

const (
	keepsRuns    optionKind = iota // it never turns a violation into HOLDS
	removesRuns                    // it may, if the headline says so
	allowsFault                    // it keeps every violation
	stopsEarly                     // the verdict is never HOLDS
	asksQuestion                   // the verdict is about something else
	cutsNetwork                    // the vote of n2 does not arrive, so the poll for safety is safe and never done
)

// lawOption is one use of a flag. DIR stands for an empty directory, and STEPS for a file with one step.
type lawOption struct {
	args string
	kind optionKind
}

var lawOptions = []lawOption{
	{"--nodes=3", keepsRuns}, {"--nodes=5", keepsRuns}, {"--retries=1", keepsRuns}, {"--retries=0", removesRuns},
	{"--timed", removesRuns}, {"--down=0", removesRuns}, {"--down=1", allowsFault}, {"--down=2", allowsFault},
	{"--liveness", keepsRuns}, {"--liveness=false", removesRuns}, {"--early-liveness", keepsRuns},
	{"--property=OneEach", removesRuns}, {"--property=Finishes", removesRuns},
	{"--order=dfs", keepsRuns}, {"--continue", keepsRuns}, {"--exact", keepsRuns}, {"--workers=2", keepsRuns},
	{"--no-reduction", keepsRuns}, {"--certify", keepsRuns}, {"--thorough", keepsRuns}, {"--as-report", keepsRuns},
	{"--mem=64GiB --dir=DIR", keepsRuns}, {"--timeout=1h", keepsRuns}, {"--shortest", keepsRuns},
	{"--checkpoint=DIR", keepsRuns}, {"--from=STEPS", removesRuns},
	{"--max-states=2", stopsEarly}, {"--max-depth=2", stopsEarly}, {"--bitstate", stopsEarly},
	{"--simulate --walks=5 --seed=1", stopsEarly}, {"--simulate --walks=5 --seeds=2", stopsEarly},
	{"--show=CanFinish", asksQuestion}, {"--reach=done", asksQuestion}, {"--invariant=TRUE", asksQuestion},
	{"--given=done", asksQuestion}, {"--never=Vote", asksQuestion}, {"--story=STEPS", asksQuestion},
	{"--only=Stop", asksQuestion}, {"--partition=n2|others", cutsNetwork},
	{"--partition=others->n2", cutsNetwork}, {"--partition=n2,n1|n1,others", cutsNetwork},
	{"--partition=n2|others --liveness", cutsNetwork},
}

// irrelevantFlags cannot change a verdict, or are covered in another way. Each check that holds is repeated with --json
// and --junit.
var irrelevantFlags = strings.Fields(`
	help quiet ledger json junit svg dot png picture
	bug resume checkpoint-every shard shard-dir
`)

func TestLawsCoverEveryFlag(t *testing.T) {
	covered := slices.Clone(irrelevantFlags)
	for _, o := range lawOptions {
		covered = append(covered, o.flags()...)
	}
	checkCommand(&app{}, polling.Entry(), false).Flags().VisitAll(func(f *pflag.Flag) {
		if !slices.Contains(covered, f.Name) {
			t.Errorf("add --%s to lawOptions, or to irrelevantFlags if it cannot change a verdict", f.Name)
		}
	})
}

func (o lawOption) flags() (names []string) {
	for word := range strings.FieldsSeq(o.args) {
		name, _, _ := strings.Cut(word[2:], "=")
		names = append(names, name)
	}
	return names
}

// lawSubject is a model with what is true of it.
type lawSubject struct {
	name     string
	entry    *catalog.Entry
	bug      string
	harmless bool // whatever it violates, the original does too
	unsafe   bool // it is an edit that the plain check refutes
	blocks   bool // it waits for the votes of all nodes
	lacking  bool // its form for progress lacks the edit

	known map[string]lawAnswer
}

// lawAnswer is the outcome of a command. Its texts are on one line.
type lawAnswer struct {
	status           int
	headline, output string
	reservations     reservation.List // of a check that holds, from its JSON
}

// admits reports whether an answer has a reservation of one of the kinds.
func (a lawAnswer) admits(kinds ...reservation.Kind) bool {
	return slices.ContainsFunc(kinds, a.reservations.Has)
}

func (a lawAnswer) holds() bool    { return strings.HasPrefix(a.headline, "HOLDS") }
func (a lawAnswer) violated() bool { return a.status == 12 || a.status == 13 }
func (a lawAnswer) rejected() bool { return a.status == 2 }

var (
	lawHeadline = regexp.MustCompile(`(?m)^[A-Z ]{5,}: .*(\n {7}.*)*`)
	lawConstant = regexp.MustCompile(`(\w+) = (\w+)`)
)

// ask runs a command once.
func (s *lawSubject) ask(t *testing.T, verb string, args ...string) lawAnswer {
	t.Helper()
	line := strings.Join(slices.Concat([]string{"mcheck", verb, "--quiet"}, args), " ")
	if s.bug != "" {
		line += " --bug=" + s.bug
	}
	if a, ok := s.known[line]; ok {
		return a
	}
	status, text := s.run(t, line)
	flat := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	a := lawAnswer{status: status, headline: flat(lawHeadline.FindString(text)), output: flat(text)}
	if verb == "" && a.holds() && !strings.Contains(line, "--as-report") { // which conflicts with --json
		a.reservations = s.compareFormats(t, line, a)
	}
	s.known[line] = a
	return a
}

// run returns the status and the output of a command line.
func (s *lawSubject) run(t *testing.T, line string) (status int, output string) {
	t.Helper()
	words := strings.Fields(line)
	for k, word := range words {
		switch flag, value, _ := strings.Cut(word, "="); value {
		case "DIR":
			words[k] = flag + "=" + t.TempDir()
		case "STEPS":
			steps := filepath.Join(t.TempDir(), "steps.txt")
			if err := os.WriteFile(steps, []byte("Vote\n"), 0o600); err != nil {
				t.Fatal(err)
			}
			words[k] = flag + "=" + steps
		}
	}
	var out bytes.Buffer
	program := Program{Models: []catalog.Entry{*s.entry}, TLA: tla.Load}
	status = program.Run(t.Context(), words, strings.NewReader(""), &out, &out)
	return status, out.String()
}

// compareFormats checks that JSON and JUnit say what the headline of a check says, and returns the reservations.
func (s *lawSubject) compareFormats(t *testing.T, line string, text lawAnswer) reservation.List {
	t.Helper()
	file := filepath.Join(t.TempDir(), "junit.xml")
	status, out := s.run(t, line+" --json --junit="+file)
	var result struct{ Reservations reservation.List }
	if err := json.NewDecoder(strings.NewReader(out[max(0, strings.Index(out, "{\n")):])).Decode(&result); err != nil {
		t.Fatalf("%s --json: %v\n%s", line, err, out)
	}
	junit, err := os.ReadFile(file)
	if err != nil || status != text.status {
		t.Fatalf("%s --json --junit: status %d, %v; want status %d", line, status, err, text.status)
	}
	for _, x := range result.Reservations {
		want := x.Text
		if x.Kind == reservation.PartitionBeginsLater {
			want = bothStarts
		}
		if !strings.Contains(text.headline, want) {
			t.Errorf("%s: the headline lacks %q: %s", line, want, text.headline)
		}
		if !bytes.Contains(junit, []byte(`<skipped message="`+x.Text)) {
			t.Errorf("%s: JUnit lacks %q:\n%s", line, x.Text, junit)
		}
		for _, name := range x.Undecided {
			if regexp.MustCompile(`name="` + name + `" [^\n]*></testcase>`).Match(junit) {
				t.Errorf("%s: JUnit passes %s, which is undecided:\n%s", line, name, junit)
			}
		}
	}
	if result.Reservations == nil && strings.Contains(text.headline, " but ") {
		t.Errorf("%s: JSON lacks a reservation of the headline: %s", line, text.headline)
	}
	return result.Reservations
}

// bothStarts is how a headline says that its answer depends on when the partition begins.
const bothStarts = "if the partition exists from the start, but OneEach can be violated if the partition begins later"

// TestLawsOfOptionPairs tests the laws of docs/design.md. The quick test tries each pair on one subject.
func TestLawsOfOptionPairs(t *testing.T) {
	subjects := []*lawSubject{
		{name: "a bug of safety", entry: polling.Entry(), bug: polling.Retried},
		{name: "a bug of progress", entry: polling.Entry(), bug: polling.Unanimous, blocks: true},
		{name: "an unsafe edit", entry: polling.Copy(polling.Retried), unsafe: true},
		{name: "an edit that blocks", entry: polling.Copy(polling.Unanimous), blocks: true},
		{name: "a harmless edit", entry: polling.Copy(polling.Tidy), harmless: true},
		{name: "half an edit", entry: polling.Copy(polling.Tidy, variant.Gap{Edited: "vote"}), lacking: true},
	}
	for _, s := range subjects {
		s.known = map[string]lawAnswer{}
		if got := s.ask(t, "", "--partition=n2|others"); got.rejected() {
			t.Fatalf("%s allows no partition: %s", s.name, got.output)
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	statuses := map[int]int{}
	for k, a := range lawOptions {
		for _, b := range lawOptions[:k] {
			if flag := b.flags()[0]; slices.Contains(a.flags(), flag) && flag != "property" {
				continue
			}
			tried := subjects
			if testing.Short() {
				tried = subjects[random.IntN(len(subjects)):][:1]
			}
			for _, s := range tried {
				got := s.ask(t, "", a.args, b.args)
				statuses[got.status]++
				for _, law := range s.brokenLaws(t, got, a, b) {
					t.Errorf("%s with %s %s: %s\n%s", s.name, a.args, b.args, law, got.output)
				}
			}
		}
	}
	if statuses[0] == 0 || statuses[3] == 0 || statuses[12] == 0 || statuses[13] == 0 {
		t.Errorf("the pairs end with the statuses %v; want every verdict", statuses)
	}
}

func (s *lawSubject) brokenLaws(t *testing.T, got lawAnswer, a, b lawOption) (broken []string) {
	t.Helper()
	law := func(text string, isBroken bool) {
		if isBroken {
			broken = append(broken, text)
		}
	}
	either := func(kind optionKind) bool { return a.kind == kind || b.kind == kind }
	claimsProgress := strings.Contains(got.headline, "makes progress") || got.admits(reservation.OnlyProgress)
	law("5: a form without the edit holds", s.lacking && got.holds() && claimsProgress)
	underPartition := either(cutsNetwork) && !got.rejected()
	if inFormForProgress := strings.Contains(got.output, "timed = true"); underPartition && inFormForProgress {
		return append(broken, s.brokenLawsOfProgress(t, got, a, b)...)
	}
	if underPartition && strings.Contains(got.headline, search.BeforePartition) {
		law("4: a safe model is unsafe before the partition", got.status != 12 || !s.unsafe && s.bug != polling.Retried)
	} else if underPartition {
		const cut = "the partition {"
		waits := !strings.Contains(a.args+b.args, "--given") // in the given state, n2 has already voted
		law("1: a vote crosses the partition", waits && (got.violated() || strings.HasPrefix(got.headline, "SHOWN")))
		law("1: the partition is not assumed", !strings.Contains(got.output, cut))
		namesCut := strings.Contains(got.headline, cut) || strings.Contains(got.headline, bothStarts)
		law("1: the headline omits the partition", got.holds() && !namesCut)
		if either(stopsEarly) && got.holds() { // the partition may leave fewer states than the limit
			result := s.ask(t, "", a.args, b.args, "--json").output
			law("5: a stopped search holds", !strings.Contains(result, `"exhausted": true`))
		}
		law("6: explain finds a run", waits && s.ask(t, "explain", a.args, b.args).status == 0)
		law("6: sweep ignores the partition", !s.ask(t, "sweep", a.args, b.args).rejected())
	}
	if got.rejected() || either(asksQuestion) || either(cutsNetwork) {
		law("1: the answer to a question vouches for the model", strings.Contains(got.headline, "is safe"))
		return broken
	}

	// The headline must have a reservation, or name the constant that removes the run.
	inJSON := !strings.Contains(a.args+b.args, "--as-report") // otherwise the reservations are unknown
	admits := !inJSON || got.reservations != nil || !strings.Contains(got.headline, "retries = 1")
	// Progress was not asked for, so its own line states that no node stops.
	admits = admits || s.blocks && strings.Contains(got.output, "progress no run blocks if at most 0 stop")
	// The user has excluded progress, and its line says so.
	excludesProgress := strings.Contains(a.args+b.args, "--liveness=false")
	admits = admits || s.blocks && excludesProgress && strings.Contains(got.output, "progress not checked")
	for _, pair := range [][2]lawOption{{a, b}, {b, a}} {
		without := s.ask(t, "", pair[1].args)
		enlarges := without.status == 13 && pair[0].args == "--nodes=5" // five nodes survive two failures
		hidden := without.violated() && got.holds() && !enlarges
		law("1: "+pair[0].args+" hides a violation", hidden && (!either(removesRuns) || !admits))
		law("2: a failure hides a violation",
			hidden && pair[0].kind == allowsFault && !got.admits(reservation.OnlyProgress, reservation.SafetyUndecided))
	}
	unreserved := inJSON && got.holds() && got.reservations == nil
	law("1: a bug holds", s.bug != "" && inJSON && got.holds() && !got.admits(reservation.BugNotExposed))
	law("3: its constants give another verdict", unreserved && !s.confirms(t, got.headline))
	law("7: an unsafe edit holds", s.unsafe && unreserved && !strings.Contains(a.args+b.args, "--from"))
	blames := strings.Contains(got.output, "faulty step") || !strings.Contains(got.output, "at these constants too")
	law("4: the edit is blamed", s.harmless && got.violated() && blames)
	law("5: a stopped search holds", either(stopsEarly) && got.holds() && !strings.Contains(a.args+b.args, "--from"))

	explained := s.ask(t, "explain", a.args, b.args)
	law("6: explain differs: "+explained.output, !explained.rejected() && got.violated() && explained.status != 0)
	if s.entry.Original == nil { // a sweep does not follow an edit to other sizes
		swept := s.ask(t, "sweep", a.args, b.args)
		hidesBug := s.bug != "" && swept.status == statusHolds && got.status == statusIncomplete // as its sizes may
		law("6: sweep differs: "+swept.output, !swept.rejected() && swept.status != got.status && !hidesBug)
	}
	return broken
}

// brokenLawsOfProgress judges an answer about progress under a partition, in which the vote of n2 does not arrive.
func (s *lawSubject) brokenLawsOfProgress(t *testing.T, got lawAnswer, a, b lawOption) (broken []string) {
	t.Helper()
	law := func(text string, isBroken bool) {
		if isBroken {
			broken = append(broken, text)
		}
	}
	flags := a.args + " " + b.args
	inJSON := !strings.Contains(flags, "--as-report")
	claimsProgress := got.holds() && strings.Contains(got.headline, "makes progress")
	law("1: a poll that waits for all votes makes progress", s.blocks && claimsProgress)
	law("1: a majority makes no progress", !s.blocks && got.status == 13)
	law("1: the headline omits the partition", got.holds() && !strings.Contains(got.headline, "n2"))
	law("1: a bug holds", s.bug != "" && inJSON && got.holds() && !got.admits(reservation.BugNotExposed))
	law("5: a form without the edit holds", s.lacking && got.holds())
	excludesHarm := strings.Contains(flags, "--retries=0") || strings.Contains(flags, "--property") ||
		a.kind == stopsEarly || b.kind == stopsEarly
	law("7: an unsafe edit holds",
		s.unsafe && inJSON && got.holds() && !excludesHarm && !got.admits(reservation.EditFailsElsewhere))
	explained := s.ask(t, "explain", a.args, b.args)
	law("6: explain differs: "+explained.output, !explained.rejected() && got.violated() != (explained.status == 0))
	return broken
}

// confirms reports whether each claim of a headline without a reservation holds at the constants that it names.
func (s *lawSubject) confirms(t *testing.T, headline string) bool {
	t.Helper()
	typed := func(text string) []string {
		values := map[string]string{"retries": "0"} // a headline omits what is off
		for _, match := range lawConstant.FindAllStringSubmatch(text, -1) {
			values[match[1]] = match[2]
		}
		return []string{"--nodes=" + values["nodes"], "--retries=" + values["retries"]}
	}
	ofSafety, _, claimsProgress := strings.Cut(headline, " is safe, and ")
	if !s.ask(t, "", append(typed(ofSafety), "--property=OneEach")...).holds() {
		return false
	}
	if !claimsProgress {
		return true
	}
	down := regexp.MustCompile(`at most (\d) stop`).FindStringSubmatch(headline)[1]
	return s.ask(t, "", append(typed(headline), "--down="+down, "--property=Finishes")...).holds()
}
