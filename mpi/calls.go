package mpi

// This file wraps the MPI calls. They return no errors: MPI's default handler ends the whole job at the first one.

/*
#cgo pkg-config: ompi-c
#include <mpi.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

// start keeps Go's signal handlers, which MPI's libraries may replace. A nil dereference in a model must stay a panic.
static int start(int *rank, int *size) {
	int signals[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGINT, SIGTERM, SIGUSR1};
	enum { count = sizeof signals / sizeof *signals };
	struct sigaction handlers[count];
	for (int i = 0; i < count; i++) sigaction(signals[i], NULL, &handlers[i]);
	int threads;
	MPI_Init_thread(NULL, NULL, MPI_THREAD_SERIALIZED, &threads);
	for (int i = 0; i < count; i++) sigaction(signals[i], &handlers[i], NULL);
	MPI_Comm_rank(MPI_COMM_WORLD, rank);
	MPI_Comm_size(MPI_COMM_WORLD, size);
	return threads >= MPI_THREAD_SERIALIZED;
}

static MPI_Request startSend(void *data, int size, int to, int tag) {
	MPI_Request request;
	MPI_Isend(data, size, MPI_BYTE, to, tag, MPI_COMM_WORLD, &request);
	return request;
}

typedef struct { int found, tag, size; MPI_Message handle; } message;

static message probe(int from, int tag) {
	message m = {0};
	MPI_Status status;
	MPI_Improbe(from, tag, MPI_COMM_WORLD, &m.found, &m.handle, &status);
	if (m.found) {
		m.tag = status.MPI_TAG;
		MPI_Get_count(&status, MPI_BYTE, &m.size);
	}
	return m;
}

static MPI_Request startReceive(message m, void *data) {
	MPI_Request request;
	MPI_Imrecv(data, m.size, MPI_BYTE, &m.handle, &request);
	return request;
}

static int finished(MPI_Request request) {
	int done;
	MPI_Test(&request, &done, MPI_STATUS_IGNORE);
	return done;
}
*/
import "C"

import (
	"errors"
	"time"
	"unsafe"
)

const anySource, anyTag = C.MPI_ANY_SOURCE, C.MPI_ANY_TAG

func initialize() (rank, size int, err error) {
	var r, n C.int
	if C.start(&r, &n) == 0 {
		return 0, 0, errors.New("the MPI library does not support threads (MPI_THREAD_SERIALIZED)")
	}
	return int(r), int(n), nil
}

func finalize() { C.MPI_Finalize() }

// yield lets another process use this CPU.
func yield() { C.sched_yield() }

// sleep is more precise than time.Sleep, which may round up to a millisecond.
func sleep(d time.Duration) { C.usleep(C.useconds_t(d.Microseconds())) }

// transfer is a message on its way in or out, with a buffer that the next message reuses. The buffer is C memory,
// because MPI uses it between calls.
type transfer struct {
	data    []byte
	request C.MPI_Request
	active  bool
}

func (t *transfer) resize(size int) unsafe.Pointer {
	if size > cap(t.data) {
		C.free(unsafe.Pointer(unsafe.SliceData(t.data)))
		room := size + size/4
		t.data = unsafe.Slice((*byte)(C.malloc(C.size_t(room))), room)
	}
	t.data = t.data[:size]
	return unsafe.Pointer(unsafe.SliceData(t.data))
}

// send starts to send a copy of data. t must be done.
func (t *transfer) send(data []byte, to, tag int) {
	buffer := t.resize(len(data))
	copy(t.data, data)
	t.request, t.active = C.startSend(buffer, C.int(len(data)), C.int(to), C.int(tag)), true
}

// receive starts to receive the next message with the given source and tag, if one has arrived. t must be done.
func (t *transfer) receive(source, tag int) (actualTag int, ok bool) {
	m := C.probe(C.int(source), C.int(tag))
	if m.found == 0 {
		return 0, false
	}
	t.request, t.active = C.startReceive(m, t.resize(int(m.size))), true
	return int(m.tag), true
}

// done lets MPI make progress, and reports whether the transfer is complete.
func (t *transfer) done() bool {
	t.active = t.active && C.finished(t.request) == 0
	return !t.active
}
