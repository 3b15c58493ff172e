// Package epaxos models Egalitarian Paxos with three replicas, after Iulian Moraru, David G. Andersen and Michael Kaminsky, "There Is
// More Consensus in Egalitarian Parliaments", SOSP 2013, section 4.
//
//	TLA+ operator | Go function | rule
//	Propose       | propose     | phase 1: the leader of a command pre-accepts it, after the commands that it knows
//	PreAccept     | preAccept   | phase 1: another replica adds the commands that it knows
//	FastPath      | fastPath    | phase 1: the reply makes a fast quorum, and its dependencies are committed
//	Accept        | accept      | phase 2: a majority accepts what a recovery proposes
//	Recover       | recover     | Explicit Prepare: a majority takes part in a new ballot and reports what it knows
//
// # What it shows
//
// There is no leader of all commands. Each replica leads its own, and commits it after one round trip. All replicas execute two commands in
// the same order, as one of them depends on the other, or both do.
//
// A replica has two ballots for a command: the last one that it takes part in, and the one that its dependencies are from. The
// specification and the implementation that the authors published had one for both, as Pierre Sutra found ("On the correctness of
// Egalitarian Paxos", 2019). A recovery that goes no further than its first round then hides from the next one what was committed on the
// fast path: this is the bug one-ballot.
//
// # Abstractions, and why they lose nothing
//
// To crash is no step. A replica that has crashed does nothing, or does it later, and all that it knows is on its disk.
//
// A replica stores what is committed as it stores what it accepts: a recovery that hears of either proposes it.
//
// # Left out, and why
//
// Sequence numbers. They break ties between commands that depend on each other. Replicas that go by them alone do
// not wait for dependencies, and execute commands in different orders: the bug no-wait.
//
// Replicas that lead several commands. Of these the paper keeps the newest as a dependency, since that depends on the others. But it
// can become a no-op, as Michael Whittaker found: the bug indirect-deps does the same with commands of different replicas.
//
// Interleavings within a recovery: a majority answers it at once, and pre-accepts the command anew in the same step.
//
// A PreAccept that arrives after its leader has stored the value of a recovery: it is lost.
//
// More replicas. With three, one reply makes a fast quorum. With five, there are two that can differ, and then the leader takes the slow
// path: it proposes the dependencies of both for phase 2.
//
// # Limitations
//
// There are three replicas, which respond to a recovery in one step. The model has no sequence numbers and does
// not execute commands.
package epaxos
