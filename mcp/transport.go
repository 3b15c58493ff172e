package mcp

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/modelcontextprotocol/go-sdk/jsonrpc"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/mcheck/mcheck/internal/base/input"
)

// Limits of one JSON-RPC message.
const (
	maxMessageSize  = 1 << 20
	maxMessageDepth = 100
)

// newTransport returns a transport that answers malformed lines with a JSON-RPC error. The SDK would end the session.
func newTransport(in io.Reader, out io.Writer) sdk.Transport {
	w := &lockedWriter{w: out}
	r := &messageFilter{lines: bufio.NewReaderSize(in, maxMessageSize+1), replies: w, batched: map[jsonrpc.ID]bool{}}
	return drainingTransport{&sdk.IOTransport{Reader: io.NopCloser(r), Writer: w}}
}

// lockedWriter keeps the messages of the SDK and of the filter from being interleaved.
type lockedWriter struct {
	mu sync.Mutex
	w  io.Writer
}

func (l *lockedWriter) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(b)
}

func (*lockedWriter) Close() error { return nil }

// messageFilter is a reader that passes on only the lines that are valid messages.
type messageFilter struct {
	lines   *bufio.Reader
	replies io.Writer
	pending []byte // the unread part of the current message

	initialized bool                // an initialize request has been seen
	batching    bool                // every such request asked for a protocol version that has batches
	batched     map[jsonrpc.ID]bool // the IDs of requests in batches
}

func (f *messageFilter) Read(b []byte) (int, error) {
	for len(f.pending) == 0 {
		line, invalid, err := f.next()
		if err == nil && invalid != nil {
			err = f.reject(invalid)
		} else if len(line) > 0 {
			f.pending = append(bytes.Clone(line), '\n')
		}
		if err != nil {
			return 0, err
		}
	}
	n := copy(b, f.pending)
	f.pending = f.pending[n:]
	return n, nil
}

// next returns the next line, or why it is invalid.
func (f *messageFilter) next() (line []byte, invalid *jsonrpc.Error, err error) {
	line, err = f.lines.ReadSlice('\n')
	for errors.Is(err, bufio.ErrBufferFull) {
		invalid = invalidRequest(input.TooLarge("message", maxMessageSize))
		line, err = f.lines.ReadSlice('\n')
	}
	if err != nil && (!errors.Is(err, io.EOF) || len(line) == 0 && invalid == nil) {
		return nil, nil, err
	}
	if line = bytes.TrimSpace(line); invalid == nil && len(line) > 0 {
		invalid = f.check(line)
	}
	return line, invalid, nil
}

func (f *messageFilter) check(line []byte) *jsonrpc.Error {
	if err := input.CheckDepth(string(line), maxMessageDepth); err != nil {
		return invalidRequest(err)
	}
	if err := json.Unmarshal(line, new(json.RawMessage)); err != nil {
		return &jsonrpc.Error{Code: jsonrpc.CodeParseError, Message: "parse error: " + err.Error()}
	}
	if line[0] == '[' {
		return invalidRequest(f.checkBatch(line))
	}
	_, err := f.decode(line)
	return invalidRequest(err)
}

// decode decodes one message, and notes the protocol version that it asks for.
func (f *messageFilter) decode(data []byte) (jsonrpc.Message, error) {
	message, err := jsonrpc.DecodeMessage(data)
	if err != nil {
		return nil, errors.New("not a JSON-RPC 2.0 message")
	}
	if r, ok := message.(*jsonrpc.Request); ok && r.Method == "initialize" {
		var params struct{ ProtocolVersion string }
		old := json.Unmarshal(r.Params, &params) == nil &&
			(params.ProtocolVersion == "2024-11-05" || params.ProtocolVersion == "2025-03-26")
		f.batching, f.initialized = old && (f.batching || !f.initialized), true
	}
	return message, nil
}

func (f *messageFilter) checkBatch(line []byte) error {
	if !f.batching {
		return errors.New("batches require protocol version 2025-03-26 or earlier")
	}
	var batch []json.RawMessage
	if json.Unmarshal(line, &batch) != nil || len(batch) == 0 {
		return errors.New("empty batch")
	}
	for _, data := range batch {
		message, err := f.decode(data)
		if err != nil {
			return err
		}
		if r, ok := message.(*jsonrpc.Request); ok && r.IsCall() {
			if f.batched[r.ID] {
				return fmt.Errorf("duplicate request ID %v", r.ID.Raw())
			}
			f.batched[r.ID] = true
		}
	}
	return nil
}

// invalidRequest returns err as a JSON-RPC error, or nil if err is nil.
func invalidRequest(err error) *jsonrpc.Error {
	if err == nil {
		return nil
	}
	return &jsonrpc.Error{Code: jsonrpc.CodeInvalidRequest, Message: "invalid request: " + input.Printable(err).Error()}
}

// reject sends an error response. Its ID is null, since the ID of the request is not known.
func (f *messageFilter) reject(invalid *jsonrpc.Error) error {
	reply, err := json.Marshal(map[string]any{"jsonrpc": "2.0", "id": nil, "error": invalid})
	if err == nil {
		_, err = f.replies.Write(append(reply, '\n'))
	}
	return err
}
