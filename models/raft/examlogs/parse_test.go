package examlogs_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/asking"
	"github.com/mcheck/mcheck/internal/exercise/story"
	"github.com/mcheck/mcheck/models/raft/examlogs"
)

func TestSpellings(t *testing.T) {
	for want, texts := range map[string][]string{
		"s1 [1 2], s2 [1], s3 [1 3]": {
			"1 2; 1; 1 3;", "1,2; 1; 1,3", "1 2, 1, 1 3", "1 2\r\n1\r\n\r\n1 3\r\n", "1 2;\n1;\n1 3", "[1,2]; [1]; [1,3]",
			"[1 2] [1] [1 3]", "[\n[1, 2],\n[1],\n[1, 3]\n]", "<<1, 2>>, <<1>>, <<1, 3>>", "S3: 1 3\nS1: 1 2\nS2 = 1",
		},
		"s1 [], s2 any log, s3 [1 1]":        {"-, ?, 1 1", "[], ?, [1, 1]", "s1: -; s3: 1 1", "\ufeff–; ?; 1\u00a01"},
		"s1 [1 1 2], s2 any log, s3 any log": {"1 1 2", "1, 1, 2", "[1, 1, 2]", "1 1 2 _ -"},
	} {
		for _, text := range append(texts, want) {
			s, err := examlogs.Notation.Read(text, nil, false)
			if err != nil || s.Words != "the terms in the logs are "+want {
				t.Errorf("%q: got %+v, %v; want %s", text, s, err, want)
			}
		}
	}
}

func TestPrintedLogs(t *testing.T) {
	const logs = "the terms in the logs are s1 [3], s2 [3 4], s3 []"
	for text, want := range map[string]string{
		"A: 3; B: 3 4; C:":      " (s1 is A, s2 is B, s3 is C)",
		"S2:\nS1: 3 4\nS0: 3":   " (s1 is S0, s2 is S1, s3 is S2)",
		"(a) 3\n(b) 3 4\n(c) -": " (s1 is a, s2 is b, s3 is c)",
		"leader for term 4: 3\n(a) 3 4\n(b) -": " (s1 is leader, s2 is a, s3 is b; " +
			"the answer ignores 'for term 4' in line 1)",
		"S1 (follower): 3\nS2 (leader): 3 4\nS3:": " (the answer ignores '(follower)' in line 1 and " +
			"'(leader)' in line 2)",
		"S1: 3\nS2: 3 (new leader) 4\nS3:": " (the answer ignores " +
			"'(new leader)' in line 2)",
		"情况2：S2当选。\nS1: 3\nS2: 3 4\nS3:": " (the words of the title " +
			"'情况2:S2当选。' are not applied)",
		"Server 1: 3\nServer 2: 3 4\nServer 3:": "",
		"    1 2\nS1  3\nS2  3 4\nS3":           "",
		"Logs:\n- S1: 3\n- S2: 3 4\n- S3:\nWho can win?": " (the words of the title 'Logs' are not applied; " +
			"the answer ignores 'Who can win?' in line 5)",
		"| Index | 1 | 2 |\n|-|-|-|\n| S1 | 3 | |\n| S2 | 3 | 4 |\n| S3 | | |": "",
		"    10 11  <- log entry #\nS1:  3\nS2:  3  4\nS3:": " (index 10 is called 1, and any earlier entries are " +
			"taken to be equal)",
	} {
		if s, err := examlogs.Notation.Read(text, nil, false); err != nil || s.Words != logs+want {
			t.Errorf("%q: got %+v, %v; want %s", text, s, err, want)
		}
	}
}

func TestAnnotatedLogsAndTheirPlainForm(t *testing.T) {
	for text, want := range map[string]string{
		"S1: 2, (crash + leader) 3,\nS2: 2":                 "2 3; 2",
		"* one case\n  * 2 2\n  * 2 3 <- leader":            "2 2; 2 3",
		"- one case\n  - 0 1 2\n  - 2 2\n  - 2 3 3":         "index: 0 1; 2 2; 2 3 3",
		"Bob’s case: S1 (leader, term 3): 2 3; S3: 2.":      "2 3; ?; 2",
		"## Who wins?\nA: 2\nB:\nC: 2 - 3\nIs it possible?": "A: 2; B: -; C: 2 - 3",
		"[2, 3], [2]": "[2, 3], [2]",
	} {
		asked := &catalog.Asked{
			Question: asking.Question{Situation: text},
			Base:     &catalog.Entry{Questions: &catalog.Questions{Notation: examlogs.Notation}},
		}
		if got := story.Plain(asked).Question.Situation; got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestUnclearLogs(t *testing.T) {
	for text, want := range map[string]string{
		"1 1, 2 2; 1": "one log or several", "[1][2]; [1]": "one log or several", "s1: 1; 1": "only some",
		"s1: 1; s1: 2": "two logs of s1", "s9: 1": "no server s9", "s1": "s1 is missing",
		"[1 2; 1": "not closed", "'1;1;1'": "cmd.exe", "‘1;1;1’": "typographic", "1 1; 1": "--nodes 2", " ": "no run found",
		"1 _ 2; 1; 1": "hole at index 2", "1, -, 2": "may be several", "- 1 1\n- 1 2": "line 1: the dash",
		"S1: 1\nS2: 1\nTerm: 4 4": `line 3: "Term" is named unlike`, "1 2 3\nS1: 1 1\nS2:     2": "line 3: this log begins",
		"Five servers:\nS1: 1\nS2: 1\nS3: 1": "more than the 3 nodes", "S1: 1\nS2: 1\nS3 then has 1 2": "line 3",
		"S1: 1 2     1 3\nS2: 1       1": "line 1: the row may have several", "S1: 1\nS2: 1 or 2": "line 2: the row may",
		"- one case\n- 1 2 3\n- 1 1 2": "line 2: these may be indices", "- one case\n- 1 1\n1 2": "line 2: the dash",
		"S1: 1; S2: 1. Who may lead if S1’s disk fails?": `line 1: "Who may lead`,
		"first:\n1 1\nsecond case\n1 2":                  "line 3",
	} {
		if _, err := examlogs.Notation.Read(text, nil, true); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func TestHoleIsImpossible(t *testing.T) {
	for _, text := range []string{"1 1 - 2", "1 1 _ 2", "[1, 1, -, 2]"} {
		s, err := examlogs.Notation.Read(text, nil, false)
		if err != nil {
			t.Fatal(err)
		}
		why := s.Solve().Impossible
		if !strings.Contains(why, "hole at index 3") || !strings.Contains(s.Words, "[1 1 - 2]") {
			t.Errorf("%s: got %q, %q", text, s.Words, why)
		}
	}
}

// Logs are either rejected in one line, or restated in words that are read as the same logs.
func FuzzRead(f *testing.F) {
	for _, text := range []string{"1 2; -; 1 3", "[[1, 2], [1], []]", "index 1 2\nS3: 1 3\nS1 = <<1>>\ns2: 1 _"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		bounds := map[string]int{"terms": 16, "crashes": 0} // so that no plan is searched for
		s, err := examlogs.Notation.Read(text, bounds, false)
		if err != nil {
			if strings.Contains(err.Error(), "\n") {
				t.Errorf("an error of several lines: %v", err)
			}
			return
		}
		logs, _, _ := strings.Cut(strings.TrimPrefix(s.Words, "the terms in the logs are "), " (")
		again, err := examlogs.Notation.Read(logs, bounds, false)
		if err != nil || again.Expr != s.Expr {
			t.Errorf("%s: read again as %+v, %v", s.Words, again, err)
		}
	})
}
