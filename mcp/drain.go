package mcp

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"sync"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// methodListen opens a stream of notifications. It has no answer until it is cancelled.
const methodListen = "subscriptions/listen"

const methodCancelled = "notifications/cancelled"

// drainingTransport withholds the end of the input until every call that was read has its answer. The SDK cancels the
// calls that are running when it sees that end, which for a file of requests is all of them.
type drainingTransport struct{ inner sdk.Transport }

func (t drainingTransport) Connect(ctx context.Context) (sdk.Connection, error) {
	inner, err := t.inner.Connect(ctx)
	if err != nil {
		return nil, err
	}
	c := &drainingConnection{Connection: inner, unanswered: map[jsonrpc.ID]bool{}}
	c.changed.L = &c.mu
	context.AfterFunc(ctx, c.stopWaiting) // an agent that does not want the answers sends a signal next
	return c, nil
}

type drainingConnection struct {
	sdk.Connection

	mu         sync.Mutex
	changed    sync.Cond           // signals a change of the fields below
	unanswered map[jsonrpc.ID]bool // false if the call is cancelled, after which the protocol forbids an answer
	stopped    bool                // the server is ending, so further answers may never be written
}

func (c *drainingConnection) Read(ctx context.Context) (jsonrpc.Message, error) {
	message, err := c.Connection.Read(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	if r, ok := message.(*jsonrpc.Request); ok && r.IsCall() && r.Method != methodListen {
		c.unanswered[r.ID] = true
	} else if ok && r.Method == methodCancelled {
		var params struct{ RequestID any }
		_ = json.Unmarshal(r.Params, &params) // the SDK reports the error
		if id, _ := jsonrpc.MakeID(params.RequestID); c.unanswered[id] {
			c.unanswered[id] = false
		}
	}
	for errors.Is(err, io.EOF) && len(c.unanswered) > 0 && !c.stopped {
		c.changed.Wait()
	}
	return message, err
}

func (c *drainingConnection) Write(ctx context.Context, message jsonrpc.Message) error {
	// The client may reuse the ID once it has the answer. The SDK completes a write that has begun before it closes.
	if r, ok := message.(*jsonrpc.Response); ok {
		var wanted, known bool
		c.update(func() {
			wanted, known = c.unanswered[r.ID]
			delete(c.unanswered, r.ID)
		})
		if known && !wanted {
			return nil
		}
	}
	return c.Connection.Write(ctx, message)
}

func (c *drainingConnection) Close() error {
	c.stopWaiting()
	return c.Connection.Close()
}

func (c *drainingConnection) stopWaiting() { c.update(func() { c.stopped = true }) }

func (c *drainingConnection) update(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
	c.changed.Broadcast()
}
