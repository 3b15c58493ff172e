package doc

import (
	"html"
	"io/fs"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"

	"github.com/mcheck/mcheck/docs/proofs"
)

// Text that looks like markup reads back as the same text, wherever it stands.
func TestMarkdownKeepsText(t *testing.T) {
	pieces := append(strings.Fields("* ** _ ` `` [ ] ( ) < > <b> & &amp; # - + 1. 2) ! | \\ ~ $ = : a b1 é"), " ", "\n")
	random := rand.New(rand.NewPCG(1, 2))
	markdown := goldmark.New(goldmark.WithExtensions(extension.Table, extension.Strikethrough))
	for range 2000 {
		text := ""
		for range 1 + random.IntN(6) {
			text += pieces[random.IntN(len(pieces))]
		}
		shown := strings.Join(strings.Fields(text), " ")
		if shown == "" {
			continue
		}
		for _, c := range []struct {
			block       Block
			open, close string
		}{
			{Para(Plain(text)), "<p>", "</p>"},
			{Heading{1, Plain(text)}, "<h3>", "</h3>"},
			{Bullets([]string{text}), "<li>", "</li>"},
			{Para(Styled(Mono, text)), "<code>", "</code>"},
			{Table{Rows: [][]Text{{Plain(text)}}}, "<td>", "</td>"},
		} {
			var out strings.Builder
			source := markdownBlock(c.block)
			if err := markdown.Convert([]byte(source), &out); err != nil {
				t.Fatal(err)
			}
			if want := c.open + html.EscapeString(shown) + c.close; !strings.Contains(out.String(), want) {
				t.Fatalf("%q is written as %q, which reads as %q; want %s", text, source, out.String(), want)
			}
		}
	}
}

func TestMarkdownLeavesProseAlone(t *testing.T) {
	const text = "double-vote in term 1. log[i] (s1->s2) has max_depth + 1 < 3 & {more}!"
	if got := markdownBlock(Para(Plain(text))); got != text {
		t.Errorf("got %s; want %s", got, text)
	}
}

func TestEscaping(t *testing.T) {
	text := Plain("<i>\\input{x} 5% --a Zoë 王\x1b")
	if got, want := text.HTML(), `&lt;i&gt;\input{x} 5% --a Zoë 王\x1b`; got != want {
		t.Errorf("HTML: got %s; want %s", got, want)
	}
	want := `\textless{}i\textgreater{}\textbackslash{}input\{x\} 5\% -{}-a Zo\"{e} {[U+738B]}\textbackslash{}x1b`
	if got := latexText(text); got != want {
		t.Errorf("LaTeX: got %s; want %s", got, want)
	}
}

func TestParse(t *testing.T) {
	const source = "## A *b*\n\nSee [the model](../m) and `x\\*`\nnow.\n\n3. **c**\n\n| | |\n|---|---|\n| \\|l\\| | &lt; |"
	const want = "### A *b*\n\nSee the model and `x\\*` now.\n\n3. **c**\n\n|  |  |\n| --- | --- |\n| \\|l\\| | \\< |"
	if got := markdownBlocks(Parse(source)); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestLaTeXHasSymbolsOfProofs(t *testing.T) {
	names, err := fs.Glob(proofs.Files, "*.md")
	if err != nil || len(names) == 0 {
		t.Fatalf("no write-ups: %v", err)
	}
	for _, name := range names {
		source, err := fs.ReadFile(proofs.Files, name)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range string(source) {
			if r > '~' && strings.Contains(latexEscape(string(r)), "U+") {
				t.Errorf("%s: LaTeX has no command for %c", name, r)
			}
		}
	}
}
