package ranks

import (
	"errors"
	"slices"
	"testing"
	"testing/fstest"
)

func TestShare(t *testing.T) {
	on := func(host string, threads int, cpus ...int) machine { return machine{host, cpus, threads, 1200} }
	six := on("a", 6, 0, 1, 2, 3, 4, 5)
	quota := on("a", 4, 0, 1, 2, 3, 4, 5, 6, 7)
	for name, c := range map[string]struct {
		all  []machine
		want Share // of the first
	}{
		"alone on its host": {[]machine{six, on("b", 6, 0, 1, 2, 3, 4, 5)}, Share{6, 900}},
		"unbound":           {[]machine{six, six, six}, Share{2, 300}},
		"bound to sockets":  {[]machine{on("a", 3, 0, 1, 2), on("a", 3, 3, 4, 5)}, Share{3, 450}},
		"oversubscribed":    {slices.Repeat([]machine{six}, 9), Share{1, 100}},
		"with a CPU quota":  {[]machine{quota, quota}, Share{2, 450}},
	} {
		if got := c.all[0].share(c.all); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestReadsAllowedCPUs(t *testing.T) {
	root := fstest.MapFS{}
	if cpus := allowedCPUs(root); cpus != nil {
		t.Errorf("without /proc: got %v", cpus)
	}
	root["proc/self/status"] = &fstest.MapFile{Data: []byte("Cpus_allowed:\t87\nCpus_allowed_list:\t0-2,7\n")}
	if got := allowedCPUs(root); !slices.Equal(got, []int{0, 1, 2, 7}) {
		t.Errorf("got CPUs %v", got)
	}
}

// deserted is a connection whose other ranks have left.
type deserted struct {
	Conn
	received, sent []byte
}

func (d *deserted) Exchange([][]byte) ([][]byte, error) { return nil, errors.New("a rank has ended") }
func (d *deserted) Note() []byte                        { return d.received }
func (d *deserted) Close(note []byte)                   { d.sent = note }

func TestFailureKeepsItsOrigin(t *testing.T) {
	origin := Failure{Rank: 2, Status: 2, Message: "no such file"}
	two := &deserted{}
	_ = (&Job{Conn: two}).Leave(&origin)

	one := &deserted{received: two.sent}
	job := &Job{Conn: one}
	_, err := job.Exchange(nil)
	_ = job.Leave(&Failure{Rank: 1, Status: 1, Message: err.Error()})

	_, err = (&Job{Conn: &deserted{received: one.sent}}).Exchange(nil)
	if got, ok := errors.AsType[*Failure](err); !ok || *got != origin {
		t.Errorf("got %v, want %v", err, &origin)
	}
}
