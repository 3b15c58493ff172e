package numbered

import (
	"unsafe"

	"github.com/mcheck/mcheck/internal/engine/codec"
	"github.com/mcheck/mcheck/internal/engine/hashtable"
	"github.com/mcheck/mcheck/internal/engine/reduction"
	"github.com/mcheck/mcheck/internal/engine/steps"
)

// Worker uses and fills the tables in one goroutine.
type Worker struct {
	*Tables
	values   // its copy
	judge    Judge
	cert     *reduction.Certificate // or nil
	listRoom room
	synced   uint64 // the version of its copy

	notes    []note         // by part
	hashes   hashtable.Memo // by part and renaming: see imageOf
	orders   series[uint32] // by ranks: a renaming
	identity uint32         // a renaming
	lastRest uint32         // the latest result of rest
	facts    []fact         // by message
	ranked   []uint32       // the messages in order
	texts    []byte         // their encodings
	spans    []span         // by message
	renamed  [][]uint16     // by renaming: see images
	stamp    uint16         // grows with each set of messages that is collected

	ofNodes, ofMessages     *codec.Layout
	renamer, messageRenamer *codec.Renamer // nil without symmetry
	marker                  *codec.Renamer // for marksOf, which may run while renamer has colors
	seal                    steps.Seal
	identities              uint64 // see reads

	parent   parent
	checking checking
	taking   taking
	delivery delivery
	settling settling
	batch    batch
	building building
	made     made

	asked, answered int // how many states Expand was given in this round, and has expanded

	held            unsafe.Pointer // a message
	alone, blank    unsafe.Pointer // states; blank stays zero
	buffer, element []byte
	sentOnce        []uint32
}

// NewWorker returns a worker. If cert is not nil, it is told of all steps.
func (t *Tables) NewWorker(judge Judge, cert *reduction.Certificate) *Worker {
	w := &Worker{
		Tables: t, judge: judge, cert: cert, seal: steps.NewSeal(),
		ofNodes: t.Layout.Part(t.Net.Node), ofMessages: t.Layout.Part(t.Net.Message),
	}
	if t.Layout.Symmetric() {
		w.renamer, w.messageRenamer = t.Layout.NewRenamer(), w.ofMessages.NewRenamer()
		w.marker = t.Layout.NewRenamer()
	}
	w.held, w.delivery.node, w.delivery.message = w.ofMessages.New(), w.ofNodes.New(), w.ofMessages.New()
	w.delivery.ends = [2]unsafe.Pointer{w.ofNodes.New(), w.ofNodes.New()}
	w.checking = checking{steps: steps.New(t.Layout, t.Actions), copy: t.Layout.New()}
	w.taking = taking{steps: steps.New(t.Layout, t.Actions), with: t.Layout.New(), to: t.Layout.New()}
	w.alone, w.blank, w.parent.row = t.Layout.New(), t.Layout.New(), make([]uint32, t.Nodes+1)
	for _, s := range []*stage{&w.parent.stage, &w.building.stage, &w.building.copy} {
		*s = stage{t.Layout.New(), t.Layout.NewScratch()}
	}
	w.forget()
	t.workers = append(t.workers, w)
	return w
}

// forget drops what the worker has of all values.
func (w *Worker) forget() {
	w.values, w.facts, w.ranked, w.renamed, w.notes, w.orders = values{}, nil, nil, nil, nil, series[uint32]{}
	w.listRoom, w.parent.messages, w.texts, w.spans, w.lastRest = room{}, nil, nil, nil, mostValues
	w.hashes = hashtable.MemoWithin(w.limit / 32)
	w.identity = w.renaming(nil)
}

// stage is a state that is used again and again.
type stage struct {
	s   unsafe.Pointer
	mem *codec.Scratch
}

// opaque is what a worker panics with when the tables cannot describe a state.
type opaque struct{}

func require(condition bool) {
	if !condition {
		panic(opaque{})
	}
}

// try runs code of the model, and reports whether the tables can describe what it has done.
func (w *Worker) try(fill func()) (ok bool) {
	reads := w.reads()
	defer func() { ok = recover() == nil && w.reads() == reads }()
	fill()
	return true
}

// reads returns a number that grows when code reads a sealed network, or the identity of a symmetric element.
func (w *Worker) reads() uint64 {
	if !w.judge.Anonymous() {
		w.identities++
	}
	return w.identities + w.seal.Reads()
}
