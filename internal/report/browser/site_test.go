package browser

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// TestSite: opened from a disk, the site finds a counterexample without any server, and little has to be loaded for it.
func TestSite(t *testing.T) {
	dir := t.TempDir()
	build := exec.Command("go", "run", "./internal/ui/site", dir, "consensus")
	build.Dir = filepath.Join("..", "..", "..")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	size := int64(0)
	err := filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		info, err := entry.Info()
		size += info.Size()
		return err
	})
	if err != nil || size > 8e6 {
		t.Errorf("%d bytes are loaded, want at most 8,000,000; %v", size, err)
	}
	ctx := open(t, "file://"+filepath.Join(dir, "index.html")+"#model=raft&bug=double-vote")
	until(t, ctx, loaded)
	click(t, ctx, "Find a violation")
	until(t, ctx, article+`.includes("s1 and s2 both hold the leadership of term 1")`)
	picture(t, ctx, "site", "find")

	// The site opens on its scenarios, and one of them plays to its end after a single click.
	tap(ctx, t, "h1 a")
	tap(ctx, t, `#home a[href*="double-vote"]`)
	fastest(ctx, t)
	until(t, ctx, article+`.includes("s1 and s3 both hold the leadership of term 1")`)
	until(t, ctx, `document.querySelector("#wall").checkVisibility() && `+article+`.includes("Term 1 has two leaders")`)

	// A partitioned election takes two clicks.
	tap(ctx, t, "h1 a")
	tap(ctx, t, "#home li:first-child a")
	until(t, ctx, `document.title.includes("nodes = 5") && `+leaders+`.length === 1`)
	tap(ctx, t, "#partition")
	until(t, ctx, leaders+`.length === 2`)
	picture(t, ctx, "site", "stage")
}

// TestReportExplored: whoever grades a report takes other steps than those of the counterexample, without mcheck.
func TestReportExplored(t *testing.T) {
	dir := t.TempDir()
	out, _ := exec.Command(program, "report", "raft", "--bug", "double-vote", "--proof", "none", "--quiet", "--out", dir).CombinedOutput()
	if _, err := os.Stat(filepath.Join(dir, "explore.html")); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	ctx := open(t, "file://"+filepath.Join(dir, "explore.html"))
	until(t, ctx, article+`.includes("s1 and s3 both hold the leadership of term 1")`)
	do(t, ctx, chromedp.KeyEvent(kb.Home))
	until(t, ctx, heading+`.startsWith("State 0 of 11")`)
	click(t, ctx, "s3 times out")
	until(t, ctx, heading+`.startsWith("State 1 of 1: s3 times out")`)
	const searches = `[...document.querySelectorAll("select, #find button, #check")]`
	if value[bool](t, ctx, searches+`.some(e => e.checkVisibility())`) {
		t.Error("the page offers what it has no answers to")
	}
	picture(t, ctx, "report-explored", "models")
}

// TestPastedModule: the site checks a TLA+ module that is pasted into it, and shows where a faulty one is wrong.
func TestPastedModule(t *testing.T) {
	dir := t.TempDir()
	build := exec.Command("go", "run", "./internal/ui/site", dir, "tla", "transactions")
	build.Dir = filepath.Join("..", "..", "..")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	ctx := open(t, "file://"+filepath.Join(dir, "index.html")+"#model=twopc")
	until(t, ctx, loaded)
	paste := func(config string) {
		const modules = "---- MODULE Top ----\nEXTENDS Base\nSmall == x < 2\n====\n" +
			"---- MODULE Base ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\n====\n"
		submit := fmt.Sprintf(`{
			const form = document.querySelector("#paste form");
			[form.modules.value, form.config.value] = [%q, %q];
			setTimeout(() => form.requestSubmit());
		}`, modules, config)
		reload := chromedp.ActionFunc(func(ctx context.Context) error {
			_ = chromedp.Evaluate(submit, nil).Do(ctx) // the page may be gone before it answers
			return nil
		})
		if _, err := chromedp.RunResponse(ctx, reload); err != nil {
			t.Fatal(err)
		}
	}
	paste("INIT Init NEXT Next INVARIANT Smal")
	until(t, ctx, `document.querySelector("#problem")?.textContent.includes("Top.cfg:1:31")`)
	paste("INIT Init NEXT Next INVARIANT Small")
	until(t, ctx, loaded)
	click(t, ctx, "Find a violation")
	until(t, ctx, heading+`.startsWith("State 2 of 2")`)
	unfold(t, ctx)
	picture(t, ctx, "site", "paste")
}
