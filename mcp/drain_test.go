package mcp

import (
	"context"
	"encoding/json"
	"io"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/models/twopc"
)

const (
	handshake = `{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18"}}
{"jsonrpc":"2.0","method":"notifications/initialized"}
`
	checkTwoPhase = `{"jsonrpc":"2.0","id":2,"method":"tools/call",` +
		`"params":{"name":"check","arguments":{"model":"twopc"}}}` + "\n"
)

func twoPhaseProgram() *cli.Program { return &cli.Program{Models: []catalog.Entry{twopc.Protocol}} }

func TestRequestsInAFileAreAnswered(t *testing.T) {
	requests := handshake + checkTwoPhase + `{"jsonrpc":"2.0","id":3,"method":"tools/list"}
{"jsonrpc":"2.0","id":4,"method":"no/such/method"}`
	var out strings.Builder
	if err := serve(t.Context(), twoPhaseProgram(), strings.NewReader(requests), &out); err != nil {
		t.Fatal(err)
	}
	answers := map[int]string{}
	for line := range strings.Lines(out.String()) {
		var answer struct{ ID int }
		if err := json.Unmarshal([]byte(line), &answer); err != nil {
			t.Fatal(err)
		}
		answers[answer.ID] = line
	}
	for id, want := range map[int]string{1: "serverInfo", 2: "holds", 3: "inputSchema", 4: `"error"`} {
		if !strings.Contains(answers[id], want) {
			t.Errorf("the answer to request %d is %q; want one with %s", id, answers[id], want)
		}
	}
}

// endlessCalls returns a server whose tool calls end only when they are cancelled. It calls began for each.
func endlessCalls(began func()) *sdk.Server {
	server := newTools(twoPhaseProgram()).server
	server.AddReceivingMiddleware(func(next sdk.MethodHandler) sdk.MethodHandler {
		return func(ctx context.Context, method string, r sdk.Request) (sdk.Result, error) {
			if method != "tools/call" {
				return next(ctx, method, r)
			}
			began()
			<-ctx.Done()
			return nil, ctx.Err()
		}
	})
	return server
}

func TestSignalEndsTheWaitForAnswers(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	err := endlessCalls(interrupt).Run(ctx, newTransport(strings.NewReader(handshake+checkTwoPhase), io.Discard))
	if ctx.Err() == nil {
		t.Errorf("the server ended before the call began, with %v", err)
	}
}

// endOfInput is an empty reader that closes a pipe when it is read.
type endOfInput struct{ pipe *io.PipeReader }

func (e endOfInput) Read([]byte) (int, error) {
	_ = e.pipe.Close()
	return 0, io.EOF
}

// The first answer waits in a pipe that nobody reads, which breaks when the server has read all requests.
func TestBrokenOutputEndsTheWaitForAnswers(t *testing.T) {
	answers, out := io.Pipe()
	requests := io.MultiReader(strings.NewReader(handshake+checkTwoPhase), endOfInput{answers})
	if err := serve(t.Context(), twoPhaseProgram(), requests, out); err == nil {
		t.Error("no error, although nothing could be written")
	}
}

func TestSubscriptionDoesNotOutliveTheInput(t *testing.T) {
	const listen = `{"jsonrpc":"2.0","id":1,"method":"subscriptions/listen","params":{` +
		`"notifications":{"toolsListChanged":true},"_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28",` +
		`"io.modelcontextprotocol/clientCapabilities":{},` +
		`"io.modelcontextprotocol/clientInfo":{"name":"test","version":"1"}}}}` + "\n"
	requests, client := io.Pipe()
	answers, out := io.Pipe()
	done := make(chan error)
	go func() { done <- serve(t.Context(), twoPhaseProgram(), requests, out) }()
	_, _ = io.WriteString(client, listen)
	var first struct{ Method string }
	err := json.NewDecoder(answers).Decode(&first)
	if err != nil || first.Method != "notifications/subscriptions/acknowledged" {
		t.Fatalf("error %v and method %q; want an acknowledgement", err, first.Method)
	}
	go func() { _, _ = io.Copy(io.Discard, answers) }()
	_ = client.Close()
	if err := <-done; err != nil {
		t.Errorf("the server ended with %v", err)
	}
}
