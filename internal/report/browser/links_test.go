package browser

import (
	"testing"

	"github.com/chromedp/chromedp"
)

// TestLinkVersions checks that a link without a version keeps its meaning, and that unreadable links are reported.
func TestLinkVersions(t *testing.T) {
	ctx := explore(t, "raft")
	visit := func(expression string) { do(t, ctx, chromedp.Evaluate("location.hash = "+expression, nil)) }
	const problem = `document.querySelector("#problem").textContent`

	visit(`"#model=raft&bug=double-vote&terms=2&path=0.0.1&step=2"`) // as d95bc500 wrote links
	until(t, ctx, heading+`.startsWith("State 1 of 2: s1 times out")`)
	until(t, ctx, `location.hash === "#model=raft&bug=double-vote&terms=2&path=0.0.1&step=2&-v=1"`)

	visit(`"#model=raft&--terms=1&-v=1"`)
	until(t, ctx, `document.title.includes("terms = 1")`)
	visit(`"#model=raft&-v=2"`)
	until(t, ctx, problem+`.includes("format version 2")`)
	visit(`"#model=raft&path=" + "0.".repeat(60000)`)
	until(t, ctx, problem+`.includes("longer than the limit")`)
}
