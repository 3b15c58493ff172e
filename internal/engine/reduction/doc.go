// Package reduction makes the state spaces of protocols that send messages small: it replaces a state
// by one that has less in its network, or more, and the same future.
//
// # Message abstraction
//
// A model may declare that a message whose fields, or whose existence, can no longer make a difference
// is normalized or dropped. Such a reduction is a claim about the model at hand, true of the correct
// protocol perhaps and not of one with a bug, so it is used only together with a Certificate, which
// says what has to be true and verifies it.
//
// # Confluent sends
//
// A network that is a growing set only grows, and an action sees no more of it than the one message
// that it receives. So a state (v, sent) can do all that (v, less) can do if sent has all messages that
// less has. A step that only sends, and leaves v alone, leads to such a state; Messages.Settle replaces
// every state by the one where all these steps have been taken. The same v are reached, by the same
// steps between them. But behaviours lack the steps that only send, and a deadlock is missed if a node waits
// there for a message that could have been sent earlier. This is confluence reduction (Groote and van de Pol,
// 2000), where the sends are the confluent steps. It needs no certificate: a message in the network may
// always be ignored.
package reduction
