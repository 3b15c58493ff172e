package mcp

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/mcheck/mcheck/internal/base/child"
	"github.com/mcheck/mcheck/internal/base/input"
	"github.com/mcheck/mcheck/internal/base/limit"
)

// A goroutine cannot be killed, and running out of stack or memory ends a Go program. So a server that owns its
// process runs each call in a worker: the same command line again, with workerVariable set in its environment.
const workerVariable = "MCHECK_MCP_WORKER"

// toolCall is a call of a tool, in the form in which it is sent to a worker.
type toolCall struct {
	Tool      string
	Arguments json.RawMessage
}

// reply is the output of a worker.
type reply struct {
	Text    string
	IsError bool
}

// work serves one call in a worker. It stops early if its input is closed, which means that the server has exited.
func work(ctx context.Context, t *tools, in io.Reader, out io.Writer) error {
	os.Stdout = os.Stderr // whatever a model prints must not end up in the reply
	var call toolCall
	if err := json.NewDecoder(in).Decode(&call); err != nil {
		return fmt.Errorf("reading the call: %w", err)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		_, _ = io.Copy(io.Discard, in)
		cancel()
	}()
	text, err := t.execute(ctx, call)
	if err != nil {
		text = err.Error()
	}
	return json.NewEncoder(out).Encode(reply{Text: text, IsError: err != nil})
}

// inWorker runs a call in a new worker, and kills the worker if the call is cancelled or does not end in time.
func inWorker(ctx context.Context, executable string, call toolCall, l limits) (string, error) {
	limited, cancel := context.WithTimeout(ctx, l.timeout+2*grace)
	defer cancel()
	var stdout bytes.Buffer
	stderr := &crashLog{}
	cmd := child.Command(limited, executable, os.Args[1:]...)
	cmd.Env = append(os.Environ(), workerVariable+"=1")
	cmd.Stdout, cmd.Stderr = &stdout, stderr
	stdin, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return "", fmt.Errorf("starting a worker process: %w", err)
	}
	sendErr := json.NewEncoder(stdin).Encode(call)
	waitErr := cmd.Wait()

	// The reply is the last line: the program may print other text while it starts.
	output := bytes.TrimSpace(stdout.Bytes())
	var r reply
	replyErr := json.Unmarshal(output[bytes.LastIndexByte(output, '\n')+1:], &r)
	switch {
	case replyErr == nil && r.IsError:
		return "", errors.New(r.Text)
	case replyErr == nil && waitErr == nil:
		return r.Text, nil
	case ctx.Err() != nil:
		return "", ctx.Err()
	case limited.Err() != nil:
		return "", incomplete(limit.Time(l.timeout))
	}
	return "", fmt.Errorf("the worker process failed (%w)%s", cmp.Or(waitErr, sendErr, replyErr), stderr.cause())
}

// crashLog keeps the beginning of what a worker writes to standard error.
type crashLog struct{ text []byte }

func (c *crashLog) Write(b []byte) (int, error) {
	const limit = 64 << 10
	c.text = append(c.text, b[:min(len(b), limit-len(c.text))]...)
	return len(b), nil
}

// cause returns the text before the stack traces of a crash, after a colon; or nothing if there is none.
func (c *crashLog) cause() string {
	text, _, _ := strings.Cut(strings.TrimSpace(string(c.text)), "\n\n")
	if text == "" {
		return ""
	}
	return ": " + input.Excerpt(strings.ReplaceAll(text, "\n", "; "), 500)
}
