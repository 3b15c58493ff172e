package mr

import (
	"log"
	"net"
	"net/rpc"
	"os"
	"sync"
	"time"
)

// lease is how long a worker has for a task.
const lease = 10 * time.Second

// A stage is the map tasks, or the reduce tasks.
type stage struct {
	leased   []time.Time // until when
	finished []bool
	left     int
}

func newStage(tasks int) *stage {
	return &stage{leased: make([]time.Time, tasks), finished: make([]bool, tasks), left: tasks}
}

// take leases a task, if one is free.
func (s *stage) take() (number int, ok bool) {
	for i, until := range s.leased {
		if !s.finished[i] && time.Now().After(until) {
			s.leased[i] = time.Now().Add(lease)
			return i, true
		}
	}
	return 0, false
}

// finish may be called for a task several times, if a worker was late.
func (s *stage) finish(number int) {
	if !s.finished[number] {
		s.finished[number] = true
		s.left--
	}
}

// A Coordinator hands out the tasks of one job.
type Coordinator struct {
	mu            sync.Mutex
	inputs        []string
	maps, reduces *stage
}

// MakeCoordinator starts a job.
func MakeCoordinator(inputs []string, reduces int) *Coordinator {
	c := &Coordinator{inputs: inputs, maps: newStage(len(inputs)), reduces: newStage(reduces)}
	if err := rpc.Register(c); err != nil {
		log.Fatal(err)
	}
	_ = os.Remove(socket) // an earlier job may have left it
	l, err := net.Listen("unix", socket)
	if err != nil {
		log.Fatal(err)
	}
	go rpc.Accept(l)
	return c
}

// Next takes note of a worker's last task, and gives it the next.
func (c *Coordinator) Next(v Visit, t *Ticket) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch v.Kind {
	case "map":
		c.maps.finish(v.Number)
	case "reduce":
		c.reduces.finish(v.Number)
	}
	t.Kind = "wait"
	if n, ok := c.maps.take(); ok {
		*t = Ticket{Kind: "map", Number: n, Input: c.inputs[n], Fan: len(c.reduces.finished)}
	} else if c.maps.left > 0 {
		return nil
	} else if n, ok := c.reduces.take(); ok {
		*t = Ticket{Kind: "reduce", Number: n, Fan: len(c.inputs)}
	} else if c.reduces.left == 0 {
		t.Kind = "stop"
	}
	return nil
}

// Done reports whether the output is complete.
func (c *Coordinator) Done() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reduces.left == 0
}
