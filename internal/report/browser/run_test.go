package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// leaders is an expression for the names of the nodes that the stage shows as leaders.
const leaders = `[...document.querySelectorAll(".node")]
	.filter(n => n.innerText.includes("leader")).map(n => n.dataset.node)`

// misplaced counts the nodes and messages that are outside the window, and the nodes that overlap.
const misplaced = `(() => {
	const boxes = selector => [...document.querySelectorAll(selector)].map(e => e.getBoundingClientRect());
	const outside = a => a.left < 0 || a.top < 0 || a.right > innerWidth || a.bottom > innerHeight;
	const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
	const nodes = boxes(".node");
	return boxes(".node, .message").filter(outside).length + nodes.filter(a => nodes.some(b => overlap(a, b))).length;
})()`

// tap clicks with the mouse on the middle of an element, once it is visible.
func tap(ctx context.Context, t *testing.T, selector string) {
	t.Helper()
	target := fmt.Sprintf("document.querySelector(%q)", selector)
	until(t, ctx, target+"?.checkVisibility()")
	do(t, ctx, chromedp.Evaluate(target+`.scrollIntoView({block: "nearest"})`, nil))
	at := value[[]float64](t, ctx, "(r => [r.x + r.width / 2, r.y + r.height / 2])("+target+".getBoundingClientRect())")
	do(t, ctx, chromedp.MouseClickXY(at[0], at[1]))
}

// fastest sets the speed to its maximum.
func fastest(ctx context.Context, t *testing.T) {
	t.Helper()
	do(t, ctx, chromedp.Evaluate(`{ const e = document.querySelector("#speed input"); e.value = e.max; }`, nil))
}

// startAgain leaves the run on which the page has opened.
func startAgain(ctx context.Context, t *testing.T) {
	t.Helper()
	click(t, ctx, "Start again")
	until(t, ctx, heading+`.startsWith("State 0 of 0")`)
}

// TestPartition checks that five servers fit a laptop, that a majority elects a second leader during a partition,
// that the old one steps down afterwards, and that a crashed leader is replaced.
func TestPartition(t *testing.T) {
	ctx := explore(t, "raft", "--nodes", "5", "--terms", "8", "--log", "1", "--crashes", "1")
	do(t, ctx, chromedp.EmulateViewport(1366, 650)) // what a browser leaves of 1366 x 768
	fastest(ctx, t)
	tap(ctx, t, "#play")
	until(t, ctx, leaders+`.length === 1 && `+article+`.includes("commits entry 1")`)
	until(t, ctx, `document.querySelectorAll(".message").length >= 4 && `+misplaced+` === 0`)
	old := value[[]string](t, ctx, leaders)[0]

	tap(ctx, t, "#partition")
	until(t, ctx, leaders+`.length === 2 && document.querySelector(".message.held") && `+misplaced+` === 0`)
	picture(t, ctx, "partition", "stage")
	tap(ctx, t, "#partition") // heals
	until(t, ctx, leaders+`.length === 1 && !`+leaders+`.includes("`+old+`")`)

	second := value[[]string](t, ctx, leaders)[0]
	choose(ctx, t, `[data-node="`+second+`"]`, "Crash "+second)
	until(t, ctx, `document.querySelector(".node.down")?.dataset.node === "`+second+`" && `+leaders+`.length === 1`)
}

// TestDrop checks that a dropped message is never delivered, so that the coordinator times out.
func TestDrop(t *testing.T) {
	ctx := explore(t, "twopc", "--rms", "1")
	click(t, ctx, "r1 prepares")
	choose(ctx, t, ".message", "Drop")
	fastest(ctx, t)
	click(t, ctx, "Run")
	until(t, ctx, `document.querySelector("#idle").innerText.includes("The run has ended")`)
	const trace = `document.querySelector("nav ol").innerText`
	if !value[bool](t, ctx, trace+`.includes("r1 aborts") && !`+trace+`.includes("counts r1")`) {
		t.Errorf("want an abort without the vote; the trace is\n%s", value[string](t, ctx, trace))
	}
	click(t, ctx, "Can this still go wrong?")
	until(t, ctx, `document.querySelector("#found").innerText.startsWith("No, ")`)
}

// TestBoundAndKeyboard runs a lone server into its bound, with the keyboard alone.
func TestBoundAndKeyboard(t *testing.T) {
	ctx := explore(t, "raft", "--terms", "1")
	fastest(ctx, t)
	for _, node := range []string{"s2", "s3"} {
		selector := `[data-node="` + node + `"]`
		do(t, ctx, chromedp.Focus(selector, chromedp.ByQuery), chromedp.KeyEvent(kb.Enter))
		until(t, ctx, `document.activeElement.textContent.startsWith("Stop `+node+`")`)
		do(t, ctx, chromedp.KeyEvent(kb.Enter))
		until(t, ctx, `document.activeElement.matches('`+selector+`') && document.activeElement.innerText.includes("down")`)
	}
	do(t, ctx, chromedp.Blur(`[data-node="s3"]`, chromedp.ByQuery), chromedp.KeyEvent(" "))
	const limit = "The model allows no further term (terms = 1), which rules out Timeout(s1)"
	until(t, ctx, `document.querySelector("#idle").innerText.includes("`+limit+`")`)
	do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	until(t, ctx, heading+`.startsWith("State 1 of 2: s1 times out")`)

	// Raising the bound keeps the run and the stopped nodes, and its picture can be saved.
	click(t, ctx, "Raise the bound")
	until(t, ctx, `location.hash.includes("terms=2") && `+heading+`.startsWith("State 1 of 1: s1 times out")`)
	until(t, ctx, `document.querySelector('[data-node="s2"]').innerText.includes("down")`)
	click(t, ctx, "election for term 2")
	click(t, ctx, "Show diagrams")
	until(t, ctx, `document.querySelector("a[download='raft-run.svg']")?.href.includes("term%202")`)
	picture(t, ctx, "explore-raised", "find")
}

// TestCanGoWrong checks that the checker's answer continues the user's own steps, and plays to the violation.
func TestCanGoWrong(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "double-vote")
	startAgain(ctx, t)
	click(t, ctx, "s3 times out")
	click(t, ctx, "Can this still go wrong?")
	until(t, ctx, article+`.includes("Yes, in 9 steps") && `+heading+`.startsWith("State 1 of 10: s3 times out")`)
	fastest(ctx, t)
	click(t, ctx, "Play the steps")
	until(t, ctx, `document.querySelector("#faults").innerText.includes("ElectionSafety is violated")`)
	until(t, ctx, heading+`.startsWith("State 10 of 10") && document.querySelector("#play").textContent !== "Pause"`)
}
