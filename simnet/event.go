package simnet

import "time"

// An Event is one thing that happened in a run. The events of a run are a slice in
// the order in which they happened; as JSON, a line each.
type Event struct {
	At   time.Duration `json:"at"` // in simulated time, since the start of the run
	Kind Kind          `json:"kind"`

	// Node acts: it sends, receives, crashes or logs. The network is not a node:
	// a message that it loses belongs to its sender. It is NoNode if a line
	// was logged, and it is not known by which node.
	Node int `json:"node"`

	// Peer is the other end of a message, or of a link.
	Peer int `json:"peer"`

	// Call numbers the calls of a run from 1. A request and its reply share it.
	// In the report of a switch to mcheck sim, it identifies the goroutine.
	Call int `json:"call,omitempty"`

	// Name is the method of a call, such as Raft.RequestVote, or says which effect
	// it is.
	Name string `json:"name,omitempty"`

	// Text is a line of the log, what a panic said, or a message or effect as a
	// reader wants to see it.
	Text string `json:"text,omitempty"`

	// Value is the message or the effect itself, for judges. It is the same for
	// Sent, Delivered and Lost. It is not changed after the event.
	Value any `json:"value,omitempty"`

	// Site says which code caused the event, if that is known. See Network.Locate.
	Site string `json:"site,omitempty"`
}

// An Annotation is the Value of an event that only describes a run. Recording it does not influence the run.
type Annotation interface{ Annotation() }

// NoNode stands for the node of an event that has none.
const NoNode = -1

// A Kind is a kind of event.
type Kind string

// A call is two messages: the request is Sent by the caller and Delivered to the one
// who is called, whose reply is ReplySent when its handler returns, and
// ReplyDelivered to the caller. Either may be lost instead.
const (
	Sent           Kind = "sent"      // Node calls Peer
	Delivered      Kind = "delivered" // Node's handler begins; Peer has called it
	Lost           Kind = "lost"      // Node's request to Peer never arrives
	ReplySent      Kind = "reply sent"
	ReplyDelivered Kind = "reply delivered" // Node has called, Peer has answered
	ReplyLost      Kind = "reply lost"      // Node's reply to Peer never arrives

	Started Kind = "started" // Node begins, or begins again after Crashed
	Crashed Kind = "crashed" // Node forgets all but what it has persisted
	Cut     Kind = "cut"     // what Node sends to Peer is lost from now on
	Joined  Kind = "joined"  // what Node sends to Peer can arrive again

	Effect   Kind = "effect" // Node did something that is seen outside: Value says what
	Logged   Kind = "logged" // the code of Node wrote a line
	Panicked Kind = "panicked"

	Stalled Kind = "stalled" // a goroutine of Node, or of NoNode, is delayed: Value is the Step
)
