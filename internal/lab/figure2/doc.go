// Package figure2 judges a run of any implementation of Raft by what is seen from outside: its messages, what it
// applies and what it persists.
//
// A run is a slice of simnet.Event whose values are the types of this package.
// "Figure 2" and "Figure 3" are those of Ongaro and Ousterhout, In Search of an
// Understandable Consensus Algorithm (extended version).
//
// # What is reported
//
// Two violations of Figure 3 are seen from outside, and are bugs beyond doubt: two servers
// send as leaders of one term, or different commands are applied at one index.
//
// A departure is from a rule of Figure 2 without which Raft breaks. The model of Raft has
// the same mistakes as switches, and Mistake.Bug names them: mcheck raft --bug shows how it
// ends. A departure is reported only where no correct server could have sent the same
// messages. What a server has, knows or is allowed to do is therefore estimated generously:
//
//   - A vote counts as given when it leaves, and as received when it arrives.
//   - A server may have whatever entry a leader has sent to it, or it has created itself.
//     It may lose an entry as soon as a newer leader has sent it anything.
//   - It may know to be committed what it was ever told, as far as its log can have been
//     compared, and what a majority has acknowledged to it.
//   - It may count indexes from 0 or from 1, and in each field in another way: see Align.
//   - It may refuse a request without a reason that is seen, and answer late or never.
//
// # What is not reported
//
// These are departures from the letter of Figure 2 that break nothing:
//
//   - A candidate takes its vote back and gives it to another of the same term.
//   - Heartbeats are answered without a look at the log, and neither side commits anything
//     because of that.
//   - A leader commits an entry of an older term that every server has acknowledged to it.
//   - Success is said to a leader of an older term, with the newer term in the reply.
//   - A server does not adopt a newer term that it hears of, or keeps its vote when it does:
//     Raft then stops, but elects no second leader.
//
// It imports the standard library and simnet only, since mcheck compiles it into the
// modules of others, too.
package figure2
