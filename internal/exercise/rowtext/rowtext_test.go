package rowtext

import (
	"regexp"
	"strings"
	"testing"
)

// toy has events of one letter, steps with arguments, values and arrows.
var toy = Notation{
	Example: "P: a b", Columns: true,
	Holds:  regexp.MustCompile(`\w\(|=|->|→|=>|^Tick$`).MatchString,
	Begins: regexp.MustCompile(`^\s*([a-z]\b|\w+ ?\()`).MatchString,
}

func texts(words []Word) string {
	var all []string
	for _, w := range words {
		all = append(all, w.Text)
	}
	return strings.Join(all, "+")
}

func outline(s *Sheet) string {
	parts := []string{s.Title}
	for _, l := range s.Lines {
		if l.Kind == Arrow {
			parts = append(parts, texts(l.From)+">"+texts(l.To))
		} else {
			parts = append(parts, l.Name+":"+texts(l.Words))
		}
	}
	return strings.Join(parts, "/")
}

func TestRead(t *testing.T) {
	for text, want := range map[string]string{
		"P: a b\nQ:\na -> b c":                                         "/P:a+b/Q:/a>b+c",
		"\ufeffP : a,\u00a0b;\r\n\r\na→b\rb –> a":                      "/P:a+b/a>b/b>a",
		"\xff\xfeP\x00:\x00a\x00":                                      "/P:a",
		"Exercise 3: clocks\n---\nP₁: a # first":                       "Exercise 3: clocks/P1:a",
		"Vector clocks (10 points)\nP: a":                              "Vector clocks (10 points)/P:a",
		"Clocks\nP: send (m) CAS(x, 1, 2)true":                         "Clocks/P:send(m)+CAS(x, 1, 2)true",
		"P1 a b\nP2\nP3: c":                                            "/P1:a+b/P2:/P3:c",
		"Scenario 1:\nS1: a\nS2:\nNote: b is late":                     "Scenario 1/S1:a/S2:",
		"Alice: a\nBob: b\nCarol:":                                     "/Alice:a/Bob:b/Carol:",
		"Q1: What is the order?\nP1: a":                                "Q1: What is the order?/P1:a",
		"Example #1: P1: f(x)\nP2: g(x)  <- a stale one":               "Example #1/P1:f(x)/P2:g(x)",
		"Consider this schedule: f(x) g(x) Is it serial?":              "Consider this schedule/:f(x)+g(x)",
		"```text\n> (a) **P**: a\n- Q: b\n1. a -> b\n```\ntime --->":   "/P:a/Q:b/a>b",
		"Is f(x) right?\nP: a":                                         "/:Is+f(x)+right?/P:a",
		"T1     T2\n--     --\nf(x)\n      g(x)":                       "/T1:f(x)/T2:g(x)",
		"| t | T1 | T2 |\n|--|:-:|--|\n| 1 | | g(x) |\n| 2 | f(x) | |": "/T2:g(x)/T1:f(x)",
		"T1 | T2\n   | g(x)\nf(x) |":                                   "/T2:g(x)/T1:f(x)",
		"H1\n: f1\n(x); g2\n(y);":                                      "/H1:f1(x)+g2(y)",
		"P: a1\n; the first one":                                       "/P:a1",
		"## f(x) g(x)\n## Notes\nh(x)":                                 "/:f(x)+g(x)/:h(x)",
		"x = 0\nr1(x) w2(x)":                                           "/:x+=+0/:r1(x)+w2(x)",
		"Tick\nDrop(s1->s2)\ns1 s5 => s2":                              "/:Tick/:Drop(s1->s2)/s1+s5>s2",
		"a -> b c, d -> e -> f":                                        "/a>b+c/d>e/e>f",
	} {
		if s, err := Read(text, toy); err != nil {
			t.Errorf("%q: %v", text, err)
		} else if got := outline(s); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		"Only a title\n":                "no run found",
		"\nP: send(m":                   "line 2: a bracket",
		"S1: a\nS2: b\nCarol:":          `line 3: "Carol" may be a heading`,
		"C:\nS1: a":                     `line 1: "C" may be a heading`,
		"Alice: a\nCaveat: it is late":  `line 2: "Caveat" may be a heading`,
		"T1    T2\nf(x)\ng(x)":          "line 1: the column of T2 is empty",
		"T1    T2\n f(xxx)":             "line 2: it is ambiguous which column",
		"P: a\nQ: \xe9":                 "line 2: invalid character",
		strings.Repeat("a", MaxBytes+1): "too long",
	} {
		if _, err := Read(text, toy); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.20q: got %v, want %q", text, err, want)
		}
	}
}

func TestColumnsCountCharacters(t *testing.T) {
	s, err := Read("Ä: ├─a─┤  f(b)\nB:\tc", toy)
	if err != nil {
		t.Fatal(err)
	}
	if l := s.Lines[0]; l.Text != " |-a-|  f(b)" || l.Column != 2 || l.Words[1].Column != 10 {
		t.Errorf("got %+v", l)
	}
	if got := s.Lines[1].Words[0].Column; got != 8 {
		t.Errorf("the word after a tab is in column %d", got)
	}
}

func TestReading(t *testing.T) {
	for text, want := range map[string]string{
		"P: a":                        "2 things",
		"A title\nin two lines\nP: a": "2 things; the words of the title 'A title / in two lines' are not applied",
		"Example 1: P: a\nWhat follows?": "2 things; the words of the title 'Example 1' are not applied; " +
			"the answer ignores 'What follows?' in line 2",
		"P: f(x)   <- the first operation": "2 things; the answer ignores '<- the first operation' in line 1",
	} {
		if s, err := Read(text, toy); err != nil || s.Reading("2 things") != want {
			t.Errorf("%q: got %+v, %v; want %s", text, s, err, want)
		}
	}
}

func TestFind(t *testing.T) {
	for name, want := range map[string]int{"ab": 0, "AB": 1, "Ab": -1, "C": 2, "d": -1} {
		if got := Find([]string{"ab", "AB", "c"}, name); got != want {
			t.Errorf("%s: got %d, want %d", name, got, want)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add("A title\nP: a, send (m) [c]\r\na → b, c -> d\nx = 0")
	f.Fuzz(func(t *testing.T, text string) {
		s, err := Read(text, toy)
		if err != nil {
			if strings.Contains(err.Error(), "\n") {
				t.Errorf("the error has several lines: %v", err)
			}
			return
		}
		for _, l := range s.Of(Arrow) {
			if texts(l.From) == "" || texts(l.To) == "" {
				t.Errorf("an arrow lacks an end: %+v", l)
			}
		}
	})
}

func TestIgnored(t *testing.T) {
	for text, want := range map[string]string{
		"A title\nP: a":              "",
		"// a title\nP: a":           "",
		"P: a # lost\n# so\n## End":  "",
		"P: a\nWhat follows? Why?":   "",
		"P: a\n---- time ---->":      "",
		"P: f(x) (not delivered)":    "'(not delivered)' in line 1",
		"P: f(x) ✗":                  "'✗' in line 1",
		"P: a\nIf not, what then?":   "'If not, what then?' in line 2",
		"P: a // lost":               "",
		"P (leader): a":              "'(leader)' in line 1",
		"P: a\nmuch later\nQ: b":     "'much later' in line 2",
		"P: a\nThat is undone. Why?": "'That is undone. Why?' in line 2",
		"P: a\none\ntwo\nsix\nten":   "'one' in line 2, 'two' in line 3, 'six' in line 4 and 1 further remark",
	} {
		s, err := Read(text, toy)
		if err != nil {
			t.Errorf("%q: %v", text, err)
		} else if got := s.Ignored(); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
