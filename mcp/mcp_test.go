package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/models/raft"
	"github.com/mcheck/mcheck/models/twopc"
)

// connect returns a client of a server with two models, and a channel that tells when the server begins to run a tool, and
// when it has ended.
func connect(t *testing.T) (*sdk.ClientSession, <-chan bool) {
	t.Helper()
	server := newTools(&cli.Program{Models: []catalog.Entry{raft.Protocol, twopc.Protocol}}).server
	running := make(chan bool, 100)
	server.AddReceivingMiddleware(func(next sdk.MethodHandler) sdk.MethodHandler {
		return func(ctx context.Context, method string, r sdk.Request) (sdk.Result, error) {
			if method == "tools/call" {
				running <- true
				defer func() { running <- false }()
			}
			return next(ctx, method, r)
		}
	})
	ours, theirs := sdk.NewInMemoryTransports()
	if _, err := server.Connect(t.Context(), ours, nil); err != nil {
		t.Fatal(err)
	}
	session, err := sdk.NewClient(&sdk.Implementation{Name: "test"}, nil).Connect(t.Context(), theirs, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = session.Close() })
	return session, running
}

func call(t *testing.T, session *sdk.ClientSession, tool string, arguments any) (text string, isError bool) {
	t.Helper()
	r, err := session.CallTool(t.Context(), &sdk.CallToolParams{Name: tool, Arguments: arguments})
	if err != nil {
		t.Fatal(err)
	}
	return r.Content[0].(*sdk.TextContent).Text, r.IsError
}

type arguments = map[string]any

func TestTools(t *testing.T) {
	session, _ := connect(t)
	list, err := session.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	names := ""
	for _, tool := range list.Tools {
		names += tool.Name + " "
	}
	if names != "check explain explore induct list " {
		t.Errorf("the tools are %s", names)
	}
	for _, test := range []struct {
		tool      string
		arguments arguments
		want      []string
	}{
		{"induct", arguments{"model": "twopc", "constants": arguments{"rms": 1}}, []string{"PROVED: 7 lemmas"}},
		{
			"induct", arguments{"model": "twopc", "constants": arguments{"rms": 1}, "without": []string{"PreparedLeftWorking"}},
			[]string{"AbortedTold is not preserved by RMChooseToAbort"},
		},
		{"list", nil, []string{"raft", "twopc"}},
		{"list", arguments{"model": "raft"}, []string{"--nodes", "1..7", "ElectionSafety", "double-vote"}},
		{"check", arguments{"model": "twopc", "constants": arguments{"rms": 2}}, []string{`"rms":2`, `"verdict":"holds"`}},
		{"check", arguments{"model": "raft", "max_states": 10}, []string{`"verdict":"incomplete"`, "limit of 10"}},
		{"check", arguments{"model": "raft", "constants": arguments{"nodes": 1, "terms": 1}, "show": "SomeLeader"}, []string{`"verdict":"shown"`}},
		{"explain", arguments{"model": "raft", "bug": "double-vote"}, []string{"ElectionSafety is violated", "HandleRequestVoteRequest"}},
		{"explore", arguments{"model": "raft", "constants": arguments{"nodes": 2}}, []string{`"next":[`, "log: <<>>", `"label":"Timeout(s1)"`}},
		{"explore", arguments{"model": "raft", "bug": "double-vote", "find": "ElectionSafety"}, []string{"s1 and s2 both hold the leadership of term 1"}},
	} {
		text, isError := call(t, session, test.tool, test.arguments)
		for _, want := range test.want {
			if isError || !strings.Contains(text, want) {
				t.Errorf("%s %v answers, error %v, without %s\n%s", test.tool, test.arguments, isError, want, text)
			}
		}
	}
}

func TestCheckAnswersWithTheCounterexample(t *testing.T) {
	session, _ := connect(t)
	text, _ := call(t, session, "check", arguments{"model": "raft", "bug": "double-vote"})
	var answer struct {
		Verdict   string
		Violation struct {
			Property string
			Trace    []struct {
				Action string
				State  map[string]any
			}
		}
	}
	if err := json.Unmarshal([]byte(text), &answer); err != nil {
		t.Fatal(err)
	}
	if v := answer.Violation; answer.Verdict != "violated" || v.Property != "ElectionSafety" || len(v.Trace) != 11 || v.Trace[5].State == nil {
		t.Errorf("verdict %s, of %s, with %d states: %+v", answer.Verdict, v.Property, len(v.Trace), v.Trace)
	}
}

func TestMistakesAreOneLine(t *testing.T) {
	session, _ := connect(t)
	for _, test := range []struct {
		arguments arguments
		want      string
	}{
		{arguments{"model": "raftt"}, `unknown model "raftt"; did you mean raft?`},
		{arguments{"model": "list"}, `unknown model "list"; the models are: raft, twopc`},
		{arguments{"model": "raft", "constants": arguments{"nodes": 99}},
			`raft: invalid value "99" for nodes: expected 1..7`},
		{arguments{"model": "raft", "constants": arguments{"svg": "drawing.svg"}},
			`raft: unknown constant "svg": expected one of nodes, terms, log, crashes, timers`},
		{arguments{"model": "twopc", "bug": "x"}, `invalid value "x" for --bug: expected one of `},
		{arguments{"model": "twopc", "timeout": "soon"}, `invalid timeout "soon"; expected a positive duration`},
		{arguments{"model": "twopc", "memory": "1MiB"}, `invalid memory "1MiB"; expected at least 64MiB`},
	} {
		text, isError := call(t, session, "check", test.arguments)
		if !isError || !strings.HasPrefix(text, test.want) || strings.Contains(text, "\n") {
			t.Errorf("%v: error %v, %s, want %s", test.arguments, isError, text, test.want)
		}
	}
}

func TestCancelledCheckEnds(t *testing.T) {
	session, running := connect(t)
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-running
		cancel()
	}()
	endless := arguments{"model": "raft", "constants": arguments{"nodes": 5, "terms": 6}, "timeout": "10h"}
	if _, err := session.CallTool(ctx, &sdk.CallToolParams{Name: "check", Arguments: endless}); err == nil {
		t.Error("a call that was cancelled has an answer")
	}
	<-running // or the search would go on without a client
}

// TestCommand: the program's own command line serves, until its input ends.
func TestCommand(t *testing.T) {
	program := &cli.Program{Models: []catalog.Entry{raft.Protocol}, Commands: []cli.Command{Command}}
	requests, client := io.Pipe()
	answers, server := io.Pipe()
	status := make(chan int)
	go func() { status <- program.Run(t.Context(), []string{"mcheck", "mcp"}, requests, server, io.Discard) }()
	session, err := sdk.NewClient(&sdk.Implementation{Name: "test"}, nil).Connect(t.Context(), &sdk.IOTransport{Reader: answers, Writer: client}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if text, _ := call(t, session, "list", nil); !strings.Contains(text, "raft") {
		t.Errorf("list answers %s", text)
	}
	_ = session.Close()
	if got := <-status; got != 0 {
		t.Errorf("the exit status is %d", got)
	}
}

func TestShorten(t *testing.T) {
	answer := func(size int) string {
		state := fmt.Sprintf(`{"x": %q}`, strings.Repeat("x", size))
		step := `{"action": "A", "state": ` + state + `}`
		return `{"verdict": "violated", "violation": {"trace": [` + strings.Join([]string{step, step, step}, ", ") + `]}}`
	}
	for size, states := range map[int]int{10: 3, most / 2: 2} {
		text := shorten(answer(size))
		if strings.Count(text, `"action":"A"`) != 3 || strings.Count(text, `"state":{`) != states {
			t.Errorf("of a trace with states of %d bytes %d are left, want %d", size, strings.Count(text, `"state":{`), states)
		}
	}
}
