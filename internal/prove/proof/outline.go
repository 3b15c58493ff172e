package proof

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// Section is a heading and the text up to the next heading. At most one of Claim and Bug is set.
type Section struct {
	Level int    // 2 for "##"
	Title string // plain text, or Markdown if it has a formula or HTML
	Claim *Step
	Bug   *BugSection
	// Text is the Markdown that belongs to neither Claim nor Bug. It follows the steps of a claim.
	Text string
}

// Sketch is the one-page summary at the start of a write-up.
type Sketch struct {
	Text    string // Markdown, without the figure
	Figure  string // path of the first image, relative to the write-up; empty if there is none
	Caption string // the image's alternative text
}

const sketchTitle = "Proof sketch"

var (
	boldNumber = regexp.MustCompile(`^[*_]*⟨\d+⟩\d+[*_]*\.?[*_]*\s*`)
	// notText matches a block that is one HTML image or comment.
	notText    = regexp.MustCompile(`(?s)^(<img\s("[^"]*"|[^">])*>|<!--.*-->)$`)
	proofLabel = regexp.MustCompile(`^[*_]*PROOF[*_]*:[*_]*\s*`)
)

// outline records the Markdown of a top-level block, after block has read its structure.
func (r *reader) outline(n ast.Node) {
	if h, ok := n.(*ast.Heading); ok {
		r.beginSection(h)
		return
	}
	if r.text == nil {
		r.text = &r.Intro
	}
	words := plain(n, r.source)
	image, isImage := n.FirstChild().(*ast.Image)
	switch list, isList := n.(*ast.List); {
	case isList && (r.claim != nil && r.isStep(list.FirstChild()) || isContents(list)):
	case r.isOmitted(n):
	case r.isOmitted(n.PreviousSibling()) && strings.HasPrefix(words, "To draw this "): // it goes with its picture
	case r.claim != nil && len(r.claim.Steps) == 0:
		r.claim.addMarkdown(n, r.source)
	case r.bug != nil && (labelled(n, r.source, markChecked) || words == markFails+" "+r.bug.FailsAt+"."):
	case isImage && n.ChildCount() == 1 && r.Sketch != nil && r.text == &r.Sketch.Text && r.Sketch.Figure == "":
		r.Sketch.Figure, r.Sketch.Caption = string(image.Destination), words
	default:
		appendBlock(r.text, markdown(n, r.source))
	}
}

// isOmitted reports whether there is a block, and it is an HTML image or comment.
func (r *reader) isOmitted(n ast.Node) bool {
	return n != nil && n.Kind() == ast.KindHTMLBlock && notText.MatchString(markdown(n, r.source))
}

func (r *reader) beginSection(h *ast.Heading) {
	title := plain(h, r.source)
	if typed := markdown(h, r.source); strings.Contains(typed, "$") || strings.Contains(typed, "</") {
		title = typed // or 2<sup>n</sup> would become 2n
	}
	switch {
	case h.Level == 1 && r.text == nil && r.claim == nil && r.bug == nil:
		r.Title, r.text = title, &r.Intro
	case strings.EqualFold(title, sketchTitle) && r.Sketch == nil:
		r.Sketch = &Sketch{}
		r.text = &r.Sketch.Text
	default:
		s := &Section{Level: h.Level, Title: title, Claim: r.claim, Bug: r.bug}
		r.Sections = append(r.Sections, s)
		r.text = &s.Text
		if r.bug != nil {
			r.text = &r.bug.Text
		}
	}
}

// isContents reports whether every item of the list starts with a link to a heading of the same file.
func isContents(list *ast.List) bool {
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		if item.FirstChild() == nil {
			return false
		}
		link, ok := item.FirstChild().FirstChild().(*ast.Link)
		if !ok || !strings.HasPrefix(string(link.Destination), "#") {
			return false
		}
	}
	return true
}

// addMarkdown adds a block to the statement or the argument.
func (s *Step) addMarkdown(n ast.Node, source []byte) {
	text := markdown(n, source)
	switch {
	case labelled(n, source, markChecked), labelled(n, source, markAllSizes):
	case labelled(n, source, markProof) || len(s.Proof) > 0:
		appendBlock(&s.Argument, proofLabel.ReplaceAllString(text, ""))
	case s.begins(n):
		appendBlock(&s.Text, boldNumber.ReplaceAllString(text, ""))
	default:
		appendBlock(&s.Text, text)
	}
}

func appendBlock(text *string, block string) {
	if *text != "" && block != "" {
		*text += "\n\n"
	}
	*text += block
}

// markdown returns the source of a block without the indentation of the lists that contain it.
func markdown(n ast.Node, source []byte) string {
	lines := strings.TrimRight(string(n.Lines().Value(source)), "\r\n")
	switch n := n.(type) {
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		fence := "```"
		for strings.Contains(lines, fence) {
			fence += "`"
		}
		language := ""
		if fenced, ok := n.(*ast.FencedCodeBlock); ok {
			language = string(fenced.Language(source))
		}
		return fence + language + "\n" + lines + "\n" + fence
	case *ast.HTMLBlock:
		if n.HasClosure() {
			return strings.TrimSpace(lines + "\n" + string(n.ClosureLine.Value(source)))
		}
	case *ast.ThematicBreak:
		return "***"
	case *ast.Blockquote:
		return "> " + strings.ReplaceAll(childMarkdown(n, source), "\n", "\n> ")
	case *ast.List:
		return listMarkdown(n, source)
	}
	return numbered(lines)
}

func childMarkdown(n ast.Node, source []byte) (text string) {
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		appendBlock(&text, markdown(child, source))
	}
	return text
}

func listMarkdown(list *ast.List, source []byte) string {
	var items []string
	for item := list.FirstChild(); item != nil; item = item.NextSibling() {
		marker := "- "
		if list.IsOrdered() {
			marker = strconv.Itoa(list.Start+len(items)) + ". "
		}
		indent := "\n" + strings.Repeat(" ", len(marker))
		items = append(items, marker+strings.ReplaceAll(childMarkdown(item, source), "\n", indent))
	}
	if list.IsTight {
		return strings.Join(items, "\n")
	}
	return strings.Join(items, "\n\n")
}
