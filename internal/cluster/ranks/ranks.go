// Package ranks joins the processes of one job, such as those that mpirun starts. It divides the machine among the
// ranks that share it, and tells the other ranks why one has ended early.
package ranks

import (
	"context"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/mcheck/mcheck/explorer"
)

// Conn is the connection of one rank to all others. Exchange fails if a rank has closed its connection instead of
// taking part. Note and Close may be called while another goroutine is in Exchange.
type Conn interface {
	explorer.Transport
	// Note returns the first non-empty note with which another rank has closed its connection, or nil. It does not wait.
	Note() []byte
	// Close sends the note to all ranks, and waits until they have closed too. It must be called once, by the
	// goroutine that connected.
	Close(note []byte)
}

// Connect is set by the package that provides a transport, when it is imported. It returns a nil Conn if the process
// was not started as part of a job.
var Connect func() (Conn, error)

// Failure is the reason why a rank has ended early.
type Failure struct {
	Rank    int
	Status  int // the exit status
	Message string
	Stopped bool // by a limit or an interrupt, rather than by an error
}

func (f *Failure) Error() string { return fmt.Sprintf("rank %d: %s", f.Rank, f.Message) }

// Job is this process's part of a job. It is an explorer.Transport.
type Job struct {
	Conn
	Share Share
	cause atomic.Pointer[Failure] // of another rank, if that has ended this one
}

// Join returns the job of a connection. All ranks must call it. If it fails, it closes the connection.
func Join(c Conn) (*Job, error) {
	j := &Job{Conn: c}
	var err error
	if j.Share, err = divide(j, thisMachine()); err != nil {
		_ = j.Leave(&Failure{Rank: c.Rank(), Status: 1, Message: err.Error()})
		return nil, err
	}
	return j, nil
}

// Exchange implements explorer.Transport. If another rank has failed, the error is its *Failure.
func (j *Job) Exchange(out [][]byte) ([][]byte, error) {
	in, err := j.Conn.Exchange(out)
	if err != nil {
		if f := j.failure(); f != nil {
			j.cause.CompareAndSwap(nil, f)
			return nil, f
		}
	}
	return in, err
}

func (j *Job) failure() *Failure {
	note := j.Note()
	if note == nil {
		return nil
	}
	f := new(Failure)
	if json.Unmarshal(note, f) != nil {
		return &Failure{Rank: -1, Status: 1, Message: "invalid message; check that all ranks run the same build"}
	}
	return f
}

// Cause returns the failure of another rank that Exchange or Watch has reported, or nil.
func (j *Job) Cause() *Failure { return j.cause.Load() }

// Watch calls stop when another rank has failed and ctx has outlasted that by the grace period. It covers a rank that
// is too busy to call Exchange. The grace period lets a rank meet an error that all ranks have by itself.
func (j *Job) Watch(ctx context.Context, grace time.Duration, stop func()) {
	ticker := time.NewTicker(grace / 10)
	defer ticker.Stop()
	var expired <-chan time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			if expired == nil && j.Note() != nil {
				expired = time.After(grace)
			}
		case <-expired:
			j.cause.CompareAndSwap(nil, j.failure())
			stop()
			return
		}
	}
}

// Leave ends this rank's part, because of own if that is not nil, and waits for all ranks. It returns the failure of
// another rank, if there was one.
func (j *Job) Leave(own *Failure) *Failure {
	if cause := j.Cause(); cause != nil {
		own = cause // a rank that hears of it from this one must learn the origin
	}
	var note []byte
	if own != nil {
		note, _ = json.Marshal(own) // cannot fail for this type
	}
	j.Close(note)
	return j.failure()
}
