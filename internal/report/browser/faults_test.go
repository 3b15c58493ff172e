package browser

import (
	"bufio"
	"context"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	found = `document.querySelector("#found").innerText`
	// cardTerms lists the terms on the cards of the servers.
	cardTerms = `[...document.querySelectorAll(".node")].map(n => Number(n.innerText.match(/term (\d+)/)[1]))`
)

var large = []string{"raft", "--nodes", "5", "--terms", "8", "--log", "4", "--crashes", "3"}

// take clicks on the choices that contain some texts, each after the step before it has been taken.
func take(ctx context.Context, t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		state := value[int](t, ctx, `document.querySelectorAll("nav li").length`)
		choice := fmt.Sprintf(`[...document.querySelectorAll(".choice")].find(b => b.textContent.includes(%q))`, text)
		until(t, ctx, choice)
		do(t, ctx, chromedp.Evaluate(choice+".click()", nil))
		reach(ctx, t, state)
	}
}

// expect compares an expression in the page with a value.
func expect[T comparable](ctx context.Context, t *testing.T, expression string, want T) {
	t.Helper()
	if got := value[T](t, ctx, expression); got != want {
		t.Errorf("%s is %v, want %v", expression, got, want)
	}
}

// reload opens the page's address again.
func reload(ctx context.Context, t *testing.T) {
	t.Helper()
	reopen(ctx, t, value[string](t, ctx, "location.href"))
}

// visit opens a page of a report in the same browser.
func visit(ctx context.Context, t *testing.T, dir, name string) context.Context {
	t.Helper()
	tab, cancel := chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	file := url.URL{Scheme: "file", Path: filepath.Join(dir, name)}
	watch(t, tab, "file://")
	do(t, tab, chromedp.EmulateViewport(1280, 900), chromedp.Navigate(file.String()))
	return tab
}

// TestQuestionKeepsFaults asks about two-phase commit, in which a participant commits only on the coordinator's word.
func TestQuestionKeepsFaults(t *testing.T) {
	ctx := explore(t, "twopc", "--rms", "2")
	do(t, ctx, chromedp.EmulateViewport(390, 800))
	take(ctx, t, "r1 prepares")
	choose(ctx, t, `[data-node="TM"]`, "Stop TM")
	until(t, ctx, downNodes+` === "TM"`)
	askPage(ctx, t, "reach", "rmState[r1] = committed", "^No.*TM stays down")
	until(t, ctx, `(r => r.top >= 0 && r.top < innerHeight)(document.querySelector("#found").getBoundingClientRect())`)
	picture(t, ctx, "answer-390", "found")
	reload(ctx, t)
	expect(ctx, t, found+`.startsWith("No") && `+found+`.includes("rmState[r1] = committed")`, true)

	// A run that is found continues the user's, under the same fault.
	askPage(ctx, t, "reach", "rmState[r2] = prepared", "^Yes")
	reload(ctx, t)
	expect(ctx, t, heading+`.slice(0, 12) + " " + `+downNodes, "State 2 of 2 TM")

	// A search that finds nothing leaves the run alone.
	click(t, ctx, "Find a violation")
	until(t, ctx, found+`.startsWith("No violation")`)
	reload(ctx, t)
	expect(ctx, t, downNodes, "TM")
	do(t, ctx, chromedp.KeyEvent(kb.Home))
	reach(ctx, t, 0)
	expect(ctx, t, downNodes, "")

	// A partition in the initial state is there from the start, and not from some later step.
	click(t, ctx, "Partition the network")
	askPage(ctx, t, "reach", "tmState = committed", "^No.*never heals")

	// Without the vote of r1, the coordinator can only abort.
	startAgain(ctx, t)
	take(ctx, t, "r1 prepares")
	choose(ctx, t, ".message", "Drop")
	until(t, ctx, `location.hash.includes("-lost")`)
	do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	reach(ctx, t, 0)
	do(t, ctx, chromedp.KeyEvent(kb.ArrowRight))
	reach(ctx, t, 1)
	expect(ctx, t, `document.querySelectorAll(".message").length`, 0)
	expect(ctx, t, `document.querySelector("#choices").innerText.includes("counts r1")`, false)
	askPage(ctx, t, "reach", "tmState = committed", "^No.*dropped")
	askPage(ctx, t, "reach", "rmState[r1] = aborted", "^Yes")

	tap(ctx, t, "#question summary")
	expect(ctx, t, `(e => e.scrollWidth <= e.clientWidth)(document.querySelector("#question div"))`, true)
	picture(t, ctx, "question-390", "models")
	do(t, ctx, chromedp.KeyEvent(kb.Escape))
	expect(ctx, t, `document.querySelector("#question").open`, false)
}

// TestLargeRun follows the guide with five servers: an entry is committed, the leader's side is cut off, and the
// majority elects a second leader.
func TestLargeRun(t *testing.T) {
	ctx, dir := explore(t, append(large, "--from", "testdata/two-leaders.txt")...), t.TempDir()
	link := value[string](t, ctx, "location.href")
	reopen(ctx, t, link+"&step=31&-down=s3,s4,s5") // s1 has committed its first entry
	askPage(ctx, t, "reach", "server[s1].commitIndex = 2", "^No.*s5 stays down")
	reopen(ctx, t, link+"&-cut=s1@30,s2@30")
	askPage(ctx, t, "reach", "server[s1].commitIndex = 2", "^No.*never heals")
	expect(ctx, t, parted+` && location.hash.includes("-cut=")`, true)
	picture(t, ctx, "large-no", "models")

	before := value[string](t, ctx, traceText)
	click(t, ctx, "Find a violation")
	until(t, ctx, `document.querySelector("#busy").checkVisibility()`)
	tap(ctx, t, "#busy button")
	until(t, ctx, `document.querySelector("#problem").innerText.includes("stopped")`)
	reload(ctx, t)
	expect(ctx, t, traceText, before)
	expect(ctx, t, parted, true)

	steps := value[int](t, ctx, `document.querySelectorAll("nav li").length`)
	save(ctx, t, dir)
	cmd := exec.CommandContext(ctx, program, "report", "raft", "--from", "raft-run.json", "--out", "out")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != 3 || strings.Contains(string(out), "BecomeLeader") {
		t.Fatalf("expected a report that is incomplete, and does not miss an election: %v\n%s", err, out)
	}
	figures, _ := filepath.Glob(filepath.Join(dir, "out", "figures", "sequence*.svg"))
	if !slices.ContainsFunc(figures, func(name string) bool {
		svg, _ := os.ReadFile(name)
		return strings.Contains(string(svg), "the sides of the partition")
	}) {
		t.Errorf("none of %q shows the partition", figures)
	}
	index := visit(ctx, t, filepath.Join(dir, "out"), "index.html")
	unfold(t, index)
	expect(index, t, `document.querySelectorAll(".step").length`, steps)
	expect(index, t, `/never (taken|enabled)[^.]{0,200}BecomeLeader/.test(document.body.innerText)`, false)
	near := visit(ctx, t, filepath.Join(dir, "out"), "explore.html")
	until(t, near, loaded)
	expect(near, t, traceText, before)
	until(t, near, parted)

	// The saved run opens again with its partition.
	again := explore(t, "raft", "--from", filepath.Join(dir, "raft-run.json"))
	until(t, again, parted+` && location.hash.includes("-cut=s1%4030%2Cs2%4030")`)
}

// TestLivenessOnThePage checks the terms and the verdict of a loop, whose model stores ranks.
func TestLivenessOnThePage(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "keep-vote")
	until(t, ctx, found+`.includes("is violated")`)
	verdict := value[string](t, ctx, `document.querySelector("#found p").innerText`)
	reload(ctx, t)
	expect(ctx, t, `document.querySelector("#found p").innerText`, verdict)
	click(t, ctx, "Can this still go wrong?")
	until(t, ctx, found+`.startsWith("Yes")`)
	later := value[[]int](t, ctx, cardTerms)
	for state := value[int](t, ctx, `document.querySelectorAll("nav li").length`) - 2; state >= 0; state-- {
		do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
		reach(ctx, t, state)
		terms := value[[]int](t, ctx, cardTerms)
		for k := range terms {
			if terms[k] > later[k] {
				t.Errorf("the terms are %v in state %d, and then %v", terms, state, later)
			}
		}
		later = terms
	}
}

// TestReportHasRealTerms checks that no term goes down in the trace of a loop under a partition.
func TestReportHasRealTerms(t *testing.T) {
	ctx := page(t, "raft", "--partition", "s1 s2 | s2 s3", "--liveness", "--proof", "none")
	terms := value[[][]int](t, ctx, `[...document.querySelectorAll(".step tr")]
		.filter(r => r.cells[0].textContent === "currentTerm")
		.map(r => [...r.cells].slice(1).map(c => parseInt(c.textContent)))`)
	if len(terms) < 2 {
		t.Fatalf("the trace has the terms %v", terms)
	}
	for k, now := range terms[1:] {
		for server := range now {
			if now[server] < terms[k][server] {
				t.Fatalf("step %d takes the terms from %v to %v", k+1, terms[k], now)
			}
		}
	}
}

// TestReportHasOneRun compares the trace with the run that a check prints, which is that of the diagrams.
func TestReportHasOneRun(t *testing.T) {
	ctx := page(t, "raft", "--bug", "double-vote")
	expect(ctx, t, `document.querySelectorAll(".step").length`, 12)
	const wrong = `[...document.querySelectorAll(".step")].flatMap((s, k) => s.querySelector(".wrong") ? k : []).join()`
	expect(ctx, t, wrong, "9,11")
	expect(ctx, t, `document.querySelector(".step:last-child .wrong").textContent.includes("s1 and s3")`, true)
	do(t, ctx, chromedp.KeyEvent(kb.End))
	until(t, ctx, "scrollY > 0")
}

// TestLinkSurvivesRestart opens the address of an earlier server, and starts another one beside it.
func TestLinkSurvivesRestart(t *testing.T) {
	var link string
	t.Run("first", func(t *testing.T) {
		ctx := explore(t, "twopc")
		take(ctx, t, "r2 prepares")
		link = value[string](t, ctx, "location.href")
	})
	ctx := explore(t, "twopc")
	origin := value[string](t, ctx, "location.origin")
	if !strings.HasPrefix(link, origin+"/") {
		t.Fatalf("the server was at %s, and is now at %s", link, origin)
	}
	reopen(ctx, t, link)
	until(t, ctx, heading+`.startsWith("State 1 of 1: r2 prepares")`)

	cmd := exec.CommandContext(ctx, program, "explore", "twopc", "--web")
	out, err := cmd.StdoutPipe()
	if err != nil || cmd.Start() != nil {
		t.Fatal("cannot start a second server", err)
	}
	second, _ := bufio.NewReader(out).ReadString('\n')
	_ = cmd.Process.Signal(os.Interrupt)
	_ = cmd.Wait()
	if !regexp.MustCompile(`^http://127\.0\.0\.1:\d+/`).MatchString(second) || strings.HasPrefix(second, origin+"/") {
		t.Errorf("beside %s, a second server is at %q", origin, second)
	}
}

// TestHeaderKeepsWork checks that the constants and the focus outlast a change, and that Paxos has one name for a node.
func TestHeaderKeepsWork(t *testing.T) {
	ctx := explore(t, "paxos", "--ballots", "3")
	take(ctx, t, "ballot 0")
	expect(ctx, t, article+`.includes("proposer 0") && !`+article+`.includes("leader of")`, true)
	const pick = `(s => { s.value = %q; s.dispatchEvent(new Event("change")) })(document.querySelector("#bugs select"))`
	title := value[string](t, ctx, "document.title")
	do(t, ctx, chromedp.Evaluate(fmt.Sprintf(pick, "free-value"), nil))
	until(t, ctx, article+`.includes("is violated")`)
	do(t, ctx, chromedp.Evaluate(fmt.Sprintf(pick, ""), nil))
	until(t, ctx, fmt.Sprintf("document.title === %q", title))

	tap(ctx, t, "#constants summary")
	do(t, ctx, chromedp.Focus(`select[name="ballots"]`, chromedp.ByQuery), chromedp.KeyEvent(kb.ArrowUp))
	until(t, ctx, `document.title.includes("ballots = 2")`)
	expect(ctx, t, "document.activeElement.name", "ballots")
}
