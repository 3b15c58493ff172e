package browser

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"
)

// askPage asks a question, and waits for an answer that matches a regular expression.
func askPage(ctx context.Context, t *testing.T, kind, question, answer string) {
	t.Helper()
	tap(ctx, t, "#question summary")
	do(t, ctx, chromedp.SetValue("#question select", kind, chromedp.ByQuery),
		chromedp.SetValue("#question textarea", question, chromedp.ByQuery))
	picture(t, ctx, "explore-question", "find")
	tap(ctx, t, "#question button")
	until(t, ctx, fmt.Sprintf(`new RegExp(%q).test(document.querySelector("#found").textContent)`, answer))
}

func TestQuestionField(t *testing.T) {
	ctx := explore(t, "raft", "--terms", "1", "--log", "0")
	askPage(ctx, t, "reach", `server[s1].role = leader /\ server[s2].role = leader`, "^No[^:]*3 servers, up to 1 term")
	askPage(ctx, t, "reach", "server[s2].role = candidate", "^Yes")
	until(t, ctx, heading+`.startsWith("State 1 of 1")`)
	askPage(ctx, t, "situation", "1 1 3\n1 2 3", "^No")
	askPage(ctx, t, "situation", "1 2\n1\n1 3", "^Yes")
	until(t, ctx, `document.querySelector("nav ol").textContent.includes("term 3")`)
	picture(t, ctx, "explore-answer", "find")
}

// TestQuestionIsAboutTheScreen begins in initial states other than the first.
func TestQuestionIsAboutTheScreen(t *testing.T) {
	// A Byzantine replica executes nothing.
	ctx := explore(t, "pbft", "--views", "1", "--requests", "1", "--path", "3.0")
	choose(ctx, t, `[data-node="r1"]`, "Stop r1")
	until(t, ctx, downNodes+`.includes("r1")`)
	run := value[string](t, ctx, traceText)
	askPage(ctx, t, "reach", "Executed(r4, x1)", "^No")
	expect(ctx, t, traceText, run)

	// The leader of the first epoch is b2.
	ctx = explore(t, "kafka", "--epochs", "2", "--path", "1.0")
	askPage(ctx, t, "reach", "epochs[1].leader = b1", "^No")
	askPage(ctx, t, "reach", "brokers[b1].epoch = 2", "^Yes")
	askPage(ctx, t, "reach", "epochs[1].leader = b2", "^Yes: it is already so in the state")
}

// TestQuestionHasTheTermsOnTheScreen uses a model that stores ranks in place of terms.
func TestQuestionHasTheTermsOnTheScreen(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "same-timeout", "--path", "0"+strings.Repeat(".0", 18))
	expect(ctx, t, cardTerms+"[0]", 10)
	askPage(ctx, t, "reach", "server[s1].currentTerm = 10", "^Yes: it is already so")
	askPage(ctx, t, "reach", "server[s1].currentTerm = 1", "^Undecided.*grow forever")
}

// TestLookingKeepsTheSearch opens the variables and the diagrams during a search that is too long to finish.
func TestLookingKeepsTheSearch(t *testing.T) {
	ctx := explore(t, large...)
	askPage(ctx, t, "reach", `server[s1].role = leader /\ server[s1].votedFor = s2`, "^$")
	until(t, ctx, `document.querySelector("#busy").checkVisibility()`)
	click(t, ctx, "Show variables")
	until(t, ctx, `document.querySelector("#cover").innerText.includes("votedFor")`)
	click(t, ctx, "Show diagrams")
	until(t, ctx, `document.querySelector("#cover").innerText.includes("when the search has ended")`)
	expect(ctx, t, `document.querySelector("#busy").checkVisibility()`, true)
	tap(ctx, t, "#busy button")
	until(t, ctx, `document.querySelector("#problem").innerText.includes("stopped")`)
	until(t, ctx, `document.querySelector("#cover img")`)
}

// TestKeyboardKeepsItsPlace checks the focus after a mistyped question, an answer and a dropped message.
func TestKeyboardKeepsItsPlace(t *testing.T) {
	ctx := explore(t, "twopc", "--rms", "2")
	// The browser would log the server's own refusal, which fails a test.
	do(t, ctx, chromedp.Evaluate(`{
		const { answer } = mcheck;
		const refuse = () => new Promise((_, reject) => setTimeout(() => reject(new Error("unknown name"))));
		mcheck.answer = r => r.question?.reach === "tmStat" ? refuse() : answer(r);
	}`, nil))
	askPage(ctx, t, "reach", "tmStat", "^$")
	until(t, ctx, `document.activeElement.matches("#question[open] textarea")`)
	do(t, ctx, chromedp.SetValue("#question textarea", "rmState[r1] = prepared", chromedp.ByQuery))
	tap(ctx, t, "#question button")
	until(t, ctx, found+`.startsWith("Yes") && document.activeElement.matches("#question summary")`)

	until(t, ctx, `document.querySelector(".message")`)
	do(t, ctx, chromedp.Evaluate(`document.querySelector(".message").focus()`, nil))
	choose(ctx, t, ".message", "Drop")
	until(t, ctx, `!document.querySelector(".message") && document.activeElement.matches(".choice")`)
}

func TestViolationIsOnTheFirstScreen(t *testing.T) {
	ctx := explore(t, "raft", "--bug", "double-vote")
	do(t, ctx, chromedp.EmulateViewport(390, 700))
	until(t, ctx, `(r => r.height > 0 && r.bottom + scrollY < innerHeight)(
		document.querySelector("#faults").getBoundingClientRect())`)
	picture(t, ctx, "violation-390", "models")
}

// save downloads the run into a directory.
func save(ctx context.Context, t *testing.T, dir string) {
	t.Helper()
	downloading, done := context.WithCancel(ctx)
	defer done()
	chromedp.ListenTarget(ctx, func(event any) {
		if e, ok := event.(*browser.EventDownloadProgress); ok && e.State != browser.DownloadProgressStateInProgress {
			done()
		}
	})
	allow := browser.SetDownloadBehavior(browser.SetDownloadBehaviorBehaviorAllow)
	do(t, ctx, allow.WithDownloadPath(dir).WithEventsEnabled(true))
	click(t, ctx, "Save the run")
	<-downloading.Done()
}

func TestSavedRunIsReported(t *testing.T) {
	ctx, dir := explore(t, "raft", "--bug", "double-vote"), t.TempDir()
	startAgain(ctx, t)
	click(t, ctx, "s2 times out") // a search would begin with s1
	until(t, ctx, heading+`.startsWith("State 1 of 1")`)
	save(ctx, t, dir)

	cmd := exec.CommandContext(ctx, program, "report", "raft", "--from", "raft-run.json", "--out", "out")
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != 12 {
		t.Fatalf("expected the violation of the saved bug: %v\n%s", err, out)
	}
	evidence, err := os.ReadFile(filepath.Join(dir, "out", "evidence.json"))
	if _, rest, _ := strings.Cut(string(evidence), `"Timeout(`); !strings.HasPrefix(rest, "s2)") {
		t.Errorf("the reported run begins with a timeout of %.2s; expected s2 (error: %v)", rest, err)
	}
}
