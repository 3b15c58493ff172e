package browser

import (
	"context"
	"fmt"
	"net/url"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	traceText = `document.querySelector("nav ol").innerText`
	downNodes = `[...document.querySelectorAll(".node.down")].map(n => n.dataset.node).join()`
	parted    = `document.querySelector("#wall").checkVisibility()`
)

// reopen loads an address into an empty page, as a new tab does.
func reopen(ctx context.Context, t *testing.T, address string) {
	t.Helper()
	do(t, ctx, chromedp.Navigate("about:blank"), chromedp.Navigate(address))
	until(t, ctx, loaded)
}

// reach waits until the heading shows a state.
func reach(ctx context.Context, t *testing.T, state int) {
	t.Helper()
	until(t, ctx, fmt.Sprintf(`%s.startsWith("State %d of")`, heading, state))
}

// TestLinkRestoresFailures checks that a link has the crashes, partitions and dropped messages of a run, each in the
// states in which it applied.
func TestLinkRestoresFailures(t *testing.T) {
	ctx := explore(t, "raft", "--crashes", "1")
	click(t, ctx, "s2 times out")
	reach(ctx, t, 1)
	choose(ctx, t, `[data-node="s1"]`, "Crash s1 and keep it down")
	reach(ctx, t, 2)
	click(t, ctx, "s2 asks the others")
	reach(ctx, t, 3)
	choose(ctx, t, `.message[aria-label^="Message from s2 to s3"]`, "Drop")
	until(t, ctx, `document.querySelector("#restore").checkVisibility()`)
	choose(ctx, t, `[data-node="s3"]`, "Cut s3 off")
	until(t, ctx, parted)
	want := value[string](t, ctx, article)

	reopen(ctx, t, value[string](t, ctx, "location.href"))
	if got := value[string](t, ctx, article); got != want {
		t.Errorf("the link shows\n%s\nwant\n%s", got, want)
	}
	for state, want := range slices.Backward([]string{" false", " false", "s1 false", "s1 true"}) {
		reach(ctx, t, state)
		if got := value[string](t, ctx, downNodes+` + " " + `+parted); got != want {
			t.Errorf("state %d: down and partitioned: %q, want %q", state, got, want)
		}
		do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	}
}

// TestLinkWhileRunning checks that the address follows a run that nobody pauses.
func TestLinkWhileRunning(t *testing.T) {
	ctx := explore(t, "raft", "--nodes", "5", "--terms", "8", "--log", "4", "--crashes", "3")
	choose(ctx, t, `[data-node="s1"]`, "Crash s1 and keep it down")
	fastest(ctx, t)
	click(t, ctx, "Run")
	const current = `(() => {
		const state = new URLSearchParams(location.hash).get("path")?.split(".").length - 1;
		const running = document.querySelector("#play").textContent === "Pause";
		return running && state >= 10 && ` + heading + `.startsWith("State " + state + " ") &&
			(window.seen = [location.href, ` + heading + `]);
	})()`
	until(t, ctx, current)
	seen := value[[]string](t, ctx, "window.seen")
	reopen(ctx, t, seen[0])
	if got, down := value[string](t, ctx, heading), value[string](t, ctx, downNodes); got != seen[1] || down != "s1" {
		t.Errorf("the link shows %q with %q down, want %q with s1 down", got, down, seen[1])
	}
}

// TestReleasedPartitionLink opens a link of release 21337234, whose partition begins in the state that is shown.
func TestReleasedPartitionLink(t *testing.T) {
	ctx := explore(t, "raft")
	site := value[string](t, ctx, "location.origin")
	reopen(ctx, t, site+"/#model=raft&path=0.0.1&step=2&-cut=s1%2Cs3&-v=1")
	reach(ctx, t, 1)
	until(t, ctx, parted+` && location.hash.includes("-cut=s1%401%2Cs3%401")`)
	do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	until(t, ctx, "!"+parted)
}

// TestCrashIsCalledCrash checks the heading, the trace and the diagrams for a node that stays down, and for one that
// restarts at once.
func TestCrashIsCalledCrash(t *testing.T) {
	ctx := explore(t, "raft", "--crashes", "2")
	do(t, ctx, chromedp.EmulateViewport(1366, 650))
	click(t, ctx, "s2 crashes and restarts")
	reach(ctx, t, 1)
	choose(ctx, t, `[data-node="s1"]`, "Crash s1 and keep it down")
	until(t, ctx, heading+` === "State 2 of 2: s1 crashes"`)
	click(t, ctx, "s3 times out")
	reach(ctx, t, 3)
	click(t, ctx, "s3 asks the others")
	reach(ctx, t, 4)
	choose(ctx, t, `[data-node="s1"]`, "Start s1 again")
	until(t, ctx, traceText+`.includes("then s1 starts again")`)
	reopen(ctx, t, value[string](t, ctx, "location.href"))
	click(t, ctx, "Show diagrams")
	until(t, ctx, `document.querySelector("#cover img")`)
	picture(t, ctx, "crash", "find")
	diagram, err := url.PathUnescape(value[string](t, ctx, `document.querySelector("#cover img").src`))
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"trace": value[string](t, ctx, traceText), "diagram": diagram} {
		got := regexp.MustCompile(`s\d crashes( and restarts)?`).FindAllString(text, -1)
		if want := []string{"s2 crashes and restarts", "s1 crashes"}; !slices.Equal(got, want) {
			t.Errorf("the %s has %q, want %q", name, got, want)
		}
	}
}

// TestBugOpensOnPrintedRun compares the page's trace with the steps that a check prints.
func TestBugOpensOnPrintedRun(t *testing.T) {
	for model, bug := range map[string]string{"raft": "double-vote", "paxos": "free-value", "pbft": "small-quorum"} {
		t.Run(model, func(t *testing.T) {
			out, _ := exec.CommandContext(t.Context(), program, model, "--bug", bug).Output() // the status is not 0
			var want []string
			for _, step := range regexp.MustCompile(`(?m)^ +\d+[ >] (.*?)(?:  \[|$)`).FindAllSubmatch(out, -1)[1:] {
				want = append(want, string(step[1]))
			}
			ctx := explore(t, model, "--bug", bug)
			until(t, ctx, `location.hash.includes("path=")`)
			const steps = `[...document.querySelectorAll("nav button")].slice(1).map(b => b.firstChild.textContent)`
			got := value[[]string](t, ctx, steps)
			if !slices.EqualFunc(got, want, strings.HasPrefix) { // the terminal wraps long lines
				t.Errorf("the page has the steps\n%q\nwant\n%q", got, want)
			}
			picture(t, ctx, "printed-"+model, "find")
		})
	}
}

// TestBugInALargeCluster checks that the README's command opens on a run if a bug is added to it.
func TestBugInALargeCluster(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "double-vote", "--nodes", "5", "--terms", "8", "--log", "4", "--crashes", "3")
	until(t, ctx, article+`.includes("ElectionSafety is violated")`)
	picture(t, ctx, "large-bug", "models")
}

// TestMoveDuringSearch checks that the page says what it is searching for in a large cluster, and can still be used.
func TestMoveDuringSearch(t *testing.T) {
	ctx := explore(t, "raft", "--find", "anything", "--nodes", "5", "--terms", "8", "--log", "4", "--crashes", "3")
	until(t, ctx, `document.querySelector("#busy").checkVisibility()`)
	until(t, ctx, `document.querySelector("#busy").innerText.startsWith("Searching for a violation of any property")`)
	picture(t, ctx, "searching", "models")
	click(t, ctx, "s4 times out")
	until(t, ctx, heading+`.startsWith("State 1 of 1: s4 times out") && !location.hash.includes("find=")`)
}

// TestNarrowPartition checks that on a telephone the two sides of a partition stand above each other, at a size that
// can be read, and begin in the upper third of the first screen.
func TestNarrowPartition(t *testing.T) {
	ctx := explore(t, "raft", "--nodes", "5", "--terms", "8", "--log", "4", "--crashes", "3")
	do(t, ctx, chromedp.EmulateViewport(375, 812))
	fastest(ctx, t)
	tap(ctx, t, "#play")
	until(t, ctx, leaders+`.length === 1 && `+article+`.includes("commits entry 1")`)
	picture(t, ctx, "whole-375", "models")
	tap(ctx, t, "#partition")
	until(t, ctx, leaders+`.length === 2 && document.querySelector(".message.held") && `+misplaced+` === 0`)
	picture(t, ctx, "partition-375", "models")
	const sides = `(() => {
		const wall = document.querySelector("#wall").getBoundingClientRect();
		const nodes = [...document.querySelectorAll(".node")].map(n => n.getBoundingClientRect());
		return [nodes.filter(n => n.bottom < wall.top).length, nodes.filter(n => n.top > wall.bottom).length].join();
	})()`
	until(t, ctx, sides+` === "2,3"`)
	const textSize = `(e => parseFloat(getComputedStyle(e).fontSize) * e.getBoundingClientRect().width / e.offsetWidth)
		(document.querySelector(".facts"))`
	if size := value[float64](t, ctx, textSize); size < 12 {
		t.Errorf("the text in a node is %.1f pixels high, want at least 12", size)
	}
	if top := value[float64](t, ctx, `document.querySelector("#stage").getBoundingClientRect().top`); top > 812/3 {
		t.Errorf("the stage begins %.0f pixels down", top)
	}
}
