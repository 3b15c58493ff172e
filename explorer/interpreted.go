package explorer

// This file holds what a search does only for interpreted models, such as TLA+ modules.

import (
	"bufio"
	"errors"
	"io"
	"slices"

	"github.com/mcheck/mcheck/internal/engine/checkpoint"
	"github.com/mcheck/mcheck/internal/engine/machine"
)

// keys is the stateset.Encoder of what identifies the current state of a worker.
type keys struct{ machine.States }

func (k keys) Encode(buf []byte) []byte { return k.EncodeKey(buf) }

// describeView adds the model's view to the reductions in the ledger.
func (k *checker) describeView(out outcome) {
	in := out.machine.Interpreted
	if in == nil || in.View == "" {
		return
	}
	status := ReductionStatus{Name: in.View, Used: out.machine.View != "", Basis: "reductions are off"}
	if status.Used {
		status.Basis = "not certified: states with the same view are assumed to have the same future; " +
			"use --no-reduction to check without it"
	}
	out.result.Ledger.Reductions = append(out.result.Ledger.Reductions, status)
}

// reductionsOf lists the reductions of a machine other than symmetry.
func reductionsOf(m *machine.Machine) []string {
	if m.View == "" {
		return m.Reductions
	}
	return append(slices.Clone(m.Reductions), m.View)
}

// The table of values is the last part of a checkpoint. It is a series of arrays, of which only the last is empty.
const valuesChunk = 1 << 20

type chunkWriter struct{ to *checkpoint.Writer }

func (w chunkWriter) Write(b []byte) (int, error) {
	if len(b) > 0 {
		checkpoint.Put(w.to, b)
	}
	return len(b), nil
}

type chunkReader struct {
	from  *checkpoint.Reader
	chunk []byte
	ended bool
}

func (r *chunkReader) Read(b []byte) (int, error) {
	if len(r.chunk) == 0 && !r.ended {
		r.chunk = checkpoint.Get[byte](r.from)
		r.ended = len(r.chunk) == 0
	}
	if r.ended {
		return 0, io.EOF
	}
	n := copy(b, r.chunk)
	r.chunk = r.chunk[n:]
	return n, nil
}

func (s *search) writeValues(w *checkpoint.Writer) {
	if in := s.machine.Interpreted; in != nil {
		out := bufio.NewWriterSize(chunkWriter{w}, valuesChunk)
		w.Fail(errors.Join(in.Save(out), out.Flush()))
		checkpoint.Put[byte](w, nil)
	}
}

func (s *search) readValues(r *checkpoint.Reader) {
	if in := s.machine.Interpreted; in != nil && r.Err() == nil {
		chunks := &chunkReader{from: r}
		r.Fail(in.Load(chunks))
		_, _ = io.Copy(io.Discard, chunks) // r keeps the error
	}
}
