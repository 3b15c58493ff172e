package main

// This file has the inputs of BenchmarkEverything, and its rows that are no command lines.

import (
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/mcheck/mcheck/checktest"
	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/models/threepc"
	"github.com/mcheck/mcheck/spec"
)

// writeInputs writes the files that have a size in their names.
func writeInputs(b *testing.B, dir string, n int) {
	b.Helper()
	const (
		cube = "---- MODULE Cube%d ----\nEXTENDS Naturals\nVARIABLE f\nInit == f = [i \\in 1..3 |-> 0]\n" +
			"Next == \\E i \\in 1..3 : f' = [f EXCEPT ![i] = (@ + 1) %% %[1]d]\nInv == f[1] < %[1]d\n====\n"
		counter = "---- MODULE Counter%d ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = n + 1\n====\n"
		elected = `{"event":"Timeout","node":"s1","currentTerm":1}
{"event":"HandleRequestVoteRequest","node":"s2","from":"s1","term":1,"lastLogIndex":0,"granted":true}
{"event":"HandleRequestVoteResponse","node":"s1","from":"s2","term":1}
{"event":"BecomeLeader","node":"s1"}
`
		heartbeat = `{"event":"HandleAppendEntriesRequest","node":"s2","from":"s1","term":1,"success":true}` + "\n"
	)
	for name, text := range map[string]string{
		"Cube%d.tla": fmt.Sprintf(cube, n), "Cube%d.cfg": "INIT Init NEXT Next INVARIANT Inv\n",
		"Counter%d.tla": fmt.Sprintf(counter, n), "Counter%d.cfg": "INIT Init NEXT Next\n",
		"register%d.jsonl": registerHistory(n),
		"heartbeats%d.log": elected + strings.Repeat(heartbeat, n),
		"steps%d.txt":      strings.Repeat("Next\n", n),
	} {
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf(name, n)), []byte(text), 0o600); err != nil {
			b.Fatal(err)
		}
	}
}

// registerHistory returns the calls of five clients to a correct register that has five values.
func registerHistory(operations int) string {
	type call struct {
		f, value string
		applied  bool
	}
	var text strings.Builder
	r, stored, pending := rand.New(rand.NewPCG(1, 2)), "null", map[int]*call{}
	for operations > 0 || len(pending) > 0 {
		client := r.IntN(5)
		event := func(kind string, c *call) {
			fmt.Fprintf(&text, `{"process":%d,"type":%q,"f":%q,"value":%s}`+"\n", client, kind, c.f, c.value)
		}
		switch c := pending[client]; {
		case c == nil && operations > 0:
			if c = (&call{f: "read", value: "null"}); r.IntN(2) == 0 {
				c.f, c.value = "write", strconv.Itoa(r.IntN(5))
			}
			operations, pending[client] = operations-1, c
			event("invoke", c)
		case c == nil:
		case !c.applied:
			if c.f == "write" {
				stored = c.value
			}
			c.value, c.applied = stored, true
		default:
			event("ok", c)
			delete(pending, client)
		}
	}
	return text.String()
}

// callVariable makes BenchmarkEverything run one of calls, with a size.
const callVariable = "MCHECK_BENCHMARK_CALL"

var calls = map[string]func(b *testing.B, size string){
	"checktest": func(b *testing.B, rms string) {
		checktest.Run(b, threePhaseCommit(b, rms), func(o *explorer.CheckOptions) { o.Liveness = false })
	},
	"explorer": func(b *testing.B, rms string) {
		if _, err := explorer.Check(b.Context(), threePhaseCommit(b, rms), explorer.CheckOptions{}); err != nil {
			b.Fatal(err)
		}
	},
	"mcp": func(b *testing.B, rms string) {
		requests, toServer := io.Pipe()
		fromServer, answers := io.Pipe()
		go program.Run(b.Context(), []string{"mcheck", "mcp"}, requests, answers, os.Stderr)
		client := sdk.NewClient(&sdk.Implementation{Name: "benchmark"}, nil)
		session, err := client.Connect(b.Context(), &sdk.IOTransport{Reader: fromServer, Writer: toServer}, nil)
		if err != nil {
			b.Fatal(err)
		}
		arguments := map[string]any{"model": "threepc", "constants": map[string]any{"rms": rms}}
		r, err := session.CallTool(b.Context(), &sdk.CallToolParams{Name: "check", Arguments: arguments})
		if err != nil || r.IsError {
			b.Fatal(r, err)
		}
	},
	"page": func(b *testing.B, steps string) {
		n, _ := strconv.Atoi(steps)
		service, r := explore.NewService(program.Models), rand.New(rand.NewPCG(1, 2))
		request := explore.Request{Model: "raft", Constants: map[string]string{"nodes": "5", "terms": "8"}, Stage: true}
		for request.Skip = 0; request.Skip < n; request.Skip++ {
			view, err := service.Answer(b.Context(), request)
			if err != nil {
				b.Fatal(err)
			}
			request.Path = view.Next[r.IntN(len(view.Next))].Path
		}
	},
}

func threePhaseCommit(b *testing.B, rms string) spec.Checkable {
	b.Helper()
	n, _ := strconv.Atoi(rms)
	constants, err := threepc.Protocol.Constants(map[string]int{"rms": n}, "")
	if err != nil {
		b.Fatal(err)
	}
	model, err := threepc.Protocol.New(constants)
	if err != nil {
		b.Fatal(err)
	}
	return model
}
