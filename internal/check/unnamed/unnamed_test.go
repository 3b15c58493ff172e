package unnamed_test

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/check/unnamed"
	"github.com/mcheck/mcheck/spec"
)

type (
	Kind   int
	Role   uint8
	Token  int
	Worker struct{ spec.Index }
	Client struct{ spec.Index }
	Server struct{ spec.Index }
)

const (
	Put Kind = iota
	Erase
)

const (
	Follower Role = iota + 1
	Leader
)

const First Token = 1

func (r Role) String() string   { return map[Role]string{Follower: "follower", Leader: "leader"}[r] }
func (c Client) String() string { return spec.Name("c", c) }

type state struct {
	Role   Role
	Token  Token
	Owner  Client
	Last   spec.Fn[Client, Kind, [1]Kind]
	Queues map[Worker][]struct{ Kind Kind }
}

func TestAdvice(t *testing.T) {
	m := spec.Model[state]{
		Name: "m", Init: spec.Only(state{Token: First}),
		Domains: []spec.AnyDomain{spec.NewDomain[Client](1), spec.NewDomain[Worker](1), spec.NewDomain[Server](1)},
		Actions: []spec.Action[state]{spec.Do("Stay", func(*state) bool { return false })},
	}
	if lines := unnamed.Advice(m.Untyped()); len(lines) != 1 || !strings.HasPrefix(lines[0], "Worker and Server") {
		t.Errorf("got %q", lines)
	}
}
