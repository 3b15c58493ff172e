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
