package mcp

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/internal/dev/slowtest"
	"github.com/mcheck/mcheck/models/twopc"
	"github.com/mcheck/mcheck/spec"
)

// TestMain lets the test binary act as a program with an MCP server and models that misbehave while they are built.
func TestMain(m *testing.M) {
	if len(os.Args) != 2 || os.Args[1] != "mcp" {
		os.Exit(m.Run())
	}
	entry := func(name string, misbehave func()) catalog.Entry {
		e := twopc.Protocol
		e.Name, e.New = name, func(c catalog.Constants) (spec.Checkable, error) {
			misbehave()
			return twopc.Protocol.New(c)
		}
		return e
	}
	program := cli.Program{Commands: []cli.Command{Command}, Models: []catalog.Entry{
		entry("prints", func() { fmt.Print("debugging output") }),
		entry("hangs", func() { time.Sleep(time.Hour) }),
		entry("recurses", func() {
			debug.SetMaxStack(1 << 20)
			debug.SetMaxStack(recurse(0))
		}),
		entry("allocates", func() {
			var kept []string
			for range 512 {
				kept = append(kept, strings.Repeat("x", 1<<20))
				time.Sleep(time.Millisecond)
			}
			panic(fmt.Sprintf("allocated %d MiB without being stopped", len(kept)))
		}),
	}}
	program.Main()
}

func recurse(depth int) int {
	if depth < 0 {
		return 0
	}
	return 1 + recurse(depth+1)
}

func TestServerSurvivesModels(t *testing.T) {
	slowtest.Skip(t)
	executable, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	transport := &sdk.CommandTransport{Command: exec.Command(executable, "mcp")}
	session, err := sdk.NewClient(&sdk.Implementation{Name: "test"}, nil).Connect(t.Context(), transport, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = session.Close() }()
	for _, test := range []struct {
		tool      string
		arguments arguments
		want      string
	}{
		{"check", arguments{"model": "hangs", "timeout": "10ms"}, "the time limit of 10ms was reached"},
		{"explore", arguments{"model": "hangs", "timeout": "10ms"}, "the time limit of 10ms was reached"},
		{"explain", arguments{"model": "allocates", "memory": "64MiB"}, "the memory limit of 64 MiB was reached"},
		{"explore", arguments{"model": "allocates", "memory": "64MiB"}, "the memory limit of 64 MiB was reached"},
		{"check", arguments{"model": "recurses"}, "stack overflow"},
		{"check", arguments{"model": "prints", "constants": arguments{"rms": 2}}, `"verdict":"holds"`},
	} {
		if text, _ := call(t, session, test.tool, test.arguments); !strings.Contains(text, test.want) {
			t.Errorf("%s %v returned %s; expected %s", test.tool, test.arguments, text, test.want)
		}
	}
}

func TestServerSurvivesMalformedLines(t *testing.T) {
	const ping = `{"jsonrpc":"2.0","id":%d,"method":"ping"}`
	batch := "[" + fmt.Sprintf(ping, 100) + "]"
	for version, batches := range map[string]bool{"2025-03-26": true, "2025-06-18": false} {
		requests, client := io.Pipe()
		replies, server := io.Pipe()
		done := make(chan error)
		go func() {
			done <- serve(t.Context(), &cli.Program{}, requests, server)
			_ = server.Close()
		}()
		lines := bufio.NewReader(replies)
		send := func(line string) string {
			_, _ = io.WriteString(client, line+"\n")
			reply, _ := lines.ReadString('\n')
			return reply
		}
		send(`{"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"` + version + `"}}`)
		if reply := send(batch); strings.HasPrefix(reply, `[{"jsonrpc":"2.0","id":100,"result"`) != batches {
			t.Errorf("version %s: the reply to a batch is %s", version, reply)
		}
		for k, test := range []struct {
			line string
			code int64
		}{
			{"not JSON \x1b[2J", jsonrpc.CodeParseError},
			{`{"jsonrpc":"2.0",`, jsonrpc.CodeParseError},
			{"{} {}", jsonrpc.CodeParseError},
			{"\n42", jsonrpc.CodeInvalidRequest},
			{"null", jsonrpc.CodeInvalidRequest},
			{"[]", jsonrpc.CodeInvalidRequest},
			{"[1]", jsonrpc.CodeInvalidRequest},
			{batch, jsonrpc.CodeInvalidRequest}, // its ID has been used
			{`{"jsonrpc":"1.0","id":1,"method":"ping"}`, jsonrpc.CodeInvalidRequest},
			{strings.Repeat("[", maxMessageDepth+1), jsonrpc.CodeInvalidRequest},
			{strings.Repeat("x", 3*maxMessageSize), jsonrpc.CodeInvalidRequest},
		} {
			var reply struct{ Error jsonrpc.Error }
			if text := send(test.line); json.Unmarshal([]byte(text), &reply) != nil || reply.Error.Code != test.code {
				t.Fatalf("the reply to %.40q is %s; expected error %d", test.line, text, test.code)
			}
			if text := send(fmt.Sprintf(ping, k+1) + " \r"); !strings.Contains(text, `"result":{}`) {
				t.Fatalf("after %.40q, the reply to a ping is %s", test.line, text)
			}
		}
		_ = client.Close()
		if err := <-done; err != nil {
			t.Errorf("the server ended with %v", err)
		}
	}
}
