package browser

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// explore starts mcheck explore --web, and opens its page. The test fails if an interrupt does not end it well.
func explore(t *testing.T, args ...string) context.Context {
	t.Helper()
	cmd := exec.Command(program, append(append([]string{"explore"}, args...), "--web")...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cmd.Process.Signal(os.Interrupt); err != nil {
			t.Error(err)
		}
		if err := cmd.Wait(); err != nil {
			t.Errorf("after an interrupt: %v", err)
		}
	})
	address, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	ctx := open(t, strings.TrimSpace(address))
	until(t, ctx, loaded)
	return ctx
}

// until waits for an expression to become true.
func until(t *testing.T, ctx context.Context, expression string) {
	t.Helper()
	for range 600 {
		if value[bool](t, ctx, "Boolean("+expression+")") {
			return
		}
		time.Sleep(50 * time.Millisecond)
	}
	t.Fatalf("%s does not become true; the page says:\n%s", expression, value[string](t, ctx, "document.body.innerText"))
}

// click clicks on the first button that contains a text.
func click(t *testing.T, ctx context.Context, text string) {
	t.Helper()
	until(t, ctx, `[...document.querySelectorAll("button")].some(b => b.textContent.includes("`+text+`"))`)
	do(t, ctx, chromedp.Evaluate(`[...document.querySelectorAll("button")].find(b => b.textContent.includes("`+text+`")).click()`, nil))
}

// choose opens the menu of a node or a message, and clicks on the choice that contains a text.
func choose(ctx context.Context, t *testing.T, selector, text string) {
	t.Helper()
	target := fmt.Sprintf("document.querySelector(%q)", selector)
	until(t, ctx, target)
	do(t, ctx, chromedp.Evaluate(fmt.Sprintf(`%s.click();
		[...document.querySelectorAll("#menu button")].find(b => b.textContent.includes(%q)).click()`, target, text), nil))
}

const (
	heading = `document.querySelector("article h2").textContent`
	loaded  = `document.querySelector("article h2")?.textContent`
	article = `document.querySelector("main").innerText`
)

// TestWhyVoteOnce: whoever wonders why a server must not vote twice finds the answer by clicks.
func TestWhyVoteOnce(t *testing.T) {
	ctx := explore(t, "raft")
	do(t, ctx, chromedp.SetValue("#bugs select", "double-vote"), chromedp.Evaluate(`document.querySelector("#bugs select").dispatchEvent(new Event("change"))`, nil))
	until(t, ctx, `document.querySelector("#doc").textContent.includes("votes for two candidates")`)
	until(t, ctx, heading+`.startsWith("State 11 of 11")`) // the menu opens the run that a check prints
	picture(t, ctx, "explore-menu", "find")
	click(t, ctx, "Find a violation")
	until(t, ctx, heading+`.startsWith("State 10 of 10")`)
	until(t, ctx, article+`.includes("s1 and s2 both hold the leadership of term 1")`)
	picture(t, ctx, "explore", "find")
	click(t, ctx, "Go to the faulty step")
	until(t, ctx, article+`.includes("votedFor is null or candidateId")`)
	click(t, ctx, "Show variables")
	until(t, ctx, `document.querySelector("#cover .changed")`)
	got := value[string](t, ctx, `document.querySelector("#cover .changed").innerText`)
	if !strings.Contains(got, "votedFor") {
		t.Errorf("the mistake changes %q, want votedFor", got)
	}
	picture(t, ctx, "explore-mistake", "find")

	// The browser's button goes back, and the keys go from step to step.
	do(t, ctx, chromedp.NavigateBack())
	until(t, ctx, heading+`.startsWith("State 10 of 10")`)
	do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	until(t, ctx, heading+`.startsWith("State 9 of 10")`)
	do(t, ctx, chromedp.KeyEvent(kb.Home))
	until(t, ctx, heading+`.startsWith("State 0 of 10")`)
}

// TestDeliver: a click on a message delivers it, and the link to the state after it leads there again.
func TestDeliver(t *testing.T) {
	ctx := explore(t, "raft", "--terms", "1")
	const request = `.message[aria-label^="Message from s1 to s2: RequestVoteRequest"]`
	for _, step := range []struct{ open, click, want string }{
		{`[data-node="s1"]`, "s1 times out", "State 1 of 1: s1 "},
		{`[data-node="s1"]`, "s1 asks the others", "State 2 of 2: s1 "},
		{request, "Deliver it", "State 3 of 3: s2 "},
		{request, "Deliver it", "State 4 of 4: s2 votes for s1"},
	} {
		choose(ctx, t, step.open, step.click)
		until(t, ctx, heading+`.startsWith("`+step.want+`")`)
	}
	until(t, ctx, `document.querySelector('.message[aria-label^="Message from s2 to s1: RequestVoteResponse"]')`)
	state, link := value[string](t, ctx, article), value[string](t, ctx, "location.href")
	do(t, ctx, chromedp.Navigate("about:blank"), chromedp.Navigate(link))
	until(t, ctx, loaded)
	if again := value[string](t, ctx, article); again != state {
		t.Errorf("%s shows\n%s\nwant\n%s", link, again, state)
	}
}

// TestLegible: the page can be read in both schemes, and on a telephone, and all controls can be reached and have names.
func TestLegible(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "double-vote", "--find", "anything")
	for _, scheme := range []string{"light", "dark"} {
		do(t, ctx, emulation.SetEmulatedMedia().WithFeatures([]*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}))
		unfold(t, ctx)
		if got := value[float64](t, ctx, contrast); got < 4.5 {
			t.Errorf("%s: the least contrast is %.2f, want 4.5", scheme, got)
		}
		picture(t, ctx, "explore-"+scheme, "find")
	}
	// The arrow keys reach the steps of the trace.
	const unusable = `[...document.querySelectorAll("button, select")]
		.filter(e => e.tabIndex < 0 && !e.closest("nav") || !(e.ariaLabel || e.textContent.trim())).length`
	if bad := value[int](t, ctx, unusable); bad > 0 {
		t.Errorf("%d controls cannot be reached or have no name", bad)
	}
	do(t, ctx, chromedp.EmulateViewport(400, 900))
	if wide := value[int](t, ctx, `document.documentElement.scrollWidth`); wide > 400 {
		t.Errorf("the page is %d wide in a window of 400", wide)
	}
	picture(t, ctx, "explore-narrow", "find")
}

// TestEveryModel: whatever takes part in a model, its page shows it without scrolling sideways, on a desk and on a telephone.
func TestEveryModel(t *testing.T) {
	ctx := explore(t, "abd")
	for _, model := range value[[]string](t, ctx, `[...document.querySelectorAll("#models option")].map(o => o.value)`) {
		do(t, ctx, chromedp.Evaluate(`location.hash = "#model=`+model+`"`, nil))
		until(t, ctx, `document.title.startsWith("`+model+` ") || document.title === "`+model+` - mcheck"`)
		for range 4 {
			before := value[int](t, ctx, `document.querySelectorAll("nav li").length`)
			if !value[bool](t, ctx, `(() => { const all = document.querySelectorAll(".choice"); all[all.length - 1]?.click(); return all.length > 0 })()`) {
				break
			}
			until(t, ctx, fmt.Sprintf(`document.querySelectorAll("nav li").length > %d`, before))
		}
		for _, width := range []int64{1280, 400} {
			do(t, ctx, chromedp.EmulateViewport(width, 900))
			if wide := value[int64](t, ctx, `document.documentElement.scrollWidth`); wide > width {
				t.Errorf("%s: the page is %d wide in a window of %d", model, wide, width)
			}
			picture(t, ctx, fmt.Sprintf("%s-%d", model, width), "find")
		}
	}
}

// TestPlay checks that Play runs through the trace, and that Pause stops it.
func TestPlay(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "double-vote", "--find", "anything")
	click(t, ctx, "Play")
	until(t, ctx, `/^State [1-8] of 10/.test(`+heading+`)`)
	click(t, ctx, "Pause")
	time.Sleep(500 * time.Millisecond) // a step may have been under way
	paused := value[string](t, ctx, heading)
	time.Sleep(1500 * time.Millisecond)
	if got := value[string](t, ctx, heading); got != paused {
		t.Errorf("paused at %q, but went on to %q", paused, got)
	}
	do(t, ctx, chromedp.KeyEvent(kb.End))
	until(t, ctx, heading+`.startsWith("State 10 of 10")`)
	do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	until(t, ctx, heading+`.startsWith("State 9 of 10")`)
	click(t, ctx, "Play")
	until(t, ctx, heading+`.startsWith("State 10 of 10") && document.querySelector("#play").textContent === "Play again"`)
}

// TestLaptop checks that each state of the double vote shows its nodes and messages without scrolling.
func TestLaptop(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "double-vote", "--find", "anything")
	do(t, ctx, chromedp.EmulateViewport(1366, 650)) // what a browser leaves of 1366 x 768
	for state := 10; state >= 0; state-- {
		until(t, ctx, fmt.Sprintf(`%s.startsWith("State %d of 10")`, heading, state))
		if height := value[int](t, ctx, `document.documentElement.scrollHeight`); height > 650 {
			t.Errorf("state %d: the page is %d high in a window of 650", state, height)
		}
		if state == 5 {
			picture(t, ctx, "explore-laptop", "find")
		}
		do(t, ctx, chromedp.KeyEvent(kb.ArrowLeft))
	}
	do(t, ctx, chromedp.KeyEvent(kb.End))
	until(t, ctx, heading+`.startsWith("State 10 of 10")`)
	click(t, ctx, "Show diagrams")
	until(t, ctx, `[...document.querySelectorAll("#cover img")].filter(i => i.naturalWidth > 0).length === 2`)
	picture(t, ctx, "explore-diagrams", "find")
}
