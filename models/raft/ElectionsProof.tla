---------------------------- MODULE ElectionsProof ----------------------------
(***************************************************************************)
(* Raft's elections without its logs, and their inductive invariant, for   *)
(* "mcheck prove raft --all-sizes".                                        *)
(*                                                                         *)
(* Of the messages, only the votes that were granted remain.  A server may *)
(* vote for any other, move to any later term, and step down at any time,  *)
(* so this module allows more than Raft does.  Module RaftElections states *)
(* that Raft refines it.                                                   *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Server,   \* The set of servers.
  Nil,      \* A value that is not a server.
  Bug       \* The name of the rule that is broken, or "none".

\* The bugs of module Raft that change its elections.
Bugs ==
  {"double-vote", "forget-vote", "minority-quorum", "stale-response", "keep-vote"}

ASSUME /\ Nil \notin Server
       /\ Bug \in Bugs \cup {"none"}

Term == Nat \ {0}

Quorum ==
  IF Bug = "minority-quorum"
    THEN {Q \in SUBSET Server : 2 * Cardinality(Q) >= Cardinality(Server) - 1}
    ELSE {Q \in SUBSET Server : 2 * Cardinality(Q) > Cardinality(Server)}

VARIABLES
  currentTerm, votedFor, state, votesGranted,   \* As in module Raft.
  votes,     \* The set of all votes that were ever sent.
  elected    \* A history variable: the pairs << t, i >> such that i has
             \* become leader of term t.

vars == << currentTerm, votedFor, state, votesGranted, votes, elected >>

TypeOK ==
  /\ currentTerm  \in [Server -> Nat]
  /\ votedFor     \in [Server -> Server \cup {Nil}]
  /\ state        \in [Server -> {"Follower", "Candidate", "Leader"}]
  /\ votesGranted \in [Server -> SUBSET Server]
  /\ votes        \subseteq [from : Server, to : Server, term : Term]
  /\ elected      \subseteq Term \X Server

Init ==
  /\ currentTerm  = [i \in Server |-> 0]
  /\ votedFor     = [i \in Server |-> Nil]
  /\ state        = [i \in Server |-> "Follower"]
  /\ votesGranted = [i \in Server |-> {}]
  /\ votes        = {}
  /\ elected      = {}

-------------------------------------------------------------------------------
Timeout(i) ==
  /\ state[i] # "Leader"
  /\ currentTerm'  = [currentTerm EXCEPT ![i] = @ + 1]
  /\ state'        = [state EXCEPT ![i] = "Candidate"]
  /\ votedFor'     = [votedFor EXCEPT ![i] = i]
  /\ votesGranted' = [votesGranted EXCEPT ![i] = {i}]
  /\ UNCHANGED << votes, elected >>

GrantVote(i, j) ==
  /\ i # j
  /\ currentTerm[i] > 0
  /\ Bug = "double-vote" \/ votedFor[i] = Nil \/ votedFor[i] = j
  /\ votedFor' = [votedFor EXCEPT ![i] = j]
  /\ votes'    = votes \cup {[from |-> i, to |-> j, term |-> currentTerm[i]]}
  /\ UNCHANGED << currentTerm, state, votesGranted, elected >>

CountVote(m) ==
  /\ state[m.to] = "Candidate"
  /\ IF Bug = "stale-response" THEN m.term <= currentTerm[m.to]
                               ELSE m.term = currentTerm[m.to]
  /\ votesGranted' = [votesGranted EXCEPT ![m.to] = @ \cup {m.from}]
  /\ UNCHANGED << currentTerm, votedFor, state, votes, elected >>

BecomeLeader(i) ==
  /\ state[i] = "Candidate"
  /\ \E Q \in Quorum : Q \subseteq votesGranted[i]
  /\ state'        = [state EXCEPT ![i] = "Leader"]
  /\ votesGranted' = [votesGranted EXCEPT ![i] = {}]
  /\ elected'      = elected \cup {<< currentTerm[i], i >>}
  /\ UNCHANGED << currentTerm, votedFor, votes >>

Follow(i) ==
  /\ state'        = [state EXCEPT ![i] = "Follower"]
  /\ votesGranted' = [votesGranted EXCEPT ![i] = {}]
  /\ UNCHANGED << votes, elected >>

UpdateTerm(i, t) ==
  /\ t > currentTerm[i]
  /\ Follow(i)
  /\ currentTerm' = [currentTerm EXCEPT ![i] = t]
  /\ votedFor'    = IF Bug = "keep-vote" THEN votedFor
                                         ELSE [votedFor EXCEPT ![i] = Nil]

\* Server i hears from the leader of its term.
StepDown(i) ==
  /\ Follow(i)
  /\ UNCHANGED << currentTerm, votedFor >>

Restart(i) ==
  /\ Follow(i)
  /\ votedFor' = IF Bug = "forget-vote" THEN [votedFor EXCEPT ![i] = Nil]
                                        ELSE votedFor
  /\ UNCHANGED currentTerm

Next ==
  \/ \E i \in Server : Timeout(i)
  \/ \E i, j \in Server : GrantVote(i, j)
  \/ \E m \in votes : CountVote(m)
  \/ \E i \in Server : BecomeLeader(i)
  \/ \E i \in Server, t \in Term : UpdateTerm(i, t)
  \/ \E i \in Server : StepDown(i)
  \/ \E i \in Server : Restart(i)

Spec == Init /\ [][Next]_vars

(***************************************************************************)
(* No two servers lead the same term, at the same time or one after the    *)
(* other.                                                                  *)
(***************************************************************************)
ElectionSafety ==
  /\ \A i, j \in Server :
       state[i] = "Leader" /\ state[j] = "Leader" /\ currentTerm[i] = currentTerm[j]
         => i = j
  /\ \A t \in Term, i, j \in Server :
       << t, i >> \in elected /\ << t, j >> \in elected => i = j

-------------------------------------------------------------------------------
(***************************************************************************)
(* The first five lemmas are those of induction.go.  A candidate sends no  *)
(* message to vote for itself.                                             *)
(***************************************************************************)
Sent(i, j, t) == [from |-> i, to |-> j, term |-> t] \in votes

HasQuorum(i, t) == \E Q \in Quorum : \A j \in Q : j = i \/ Sent(j, i, t)

Remembers(i, j, t) == t < currentTerm[i] \/ (t = currentTerm[i] /\ votedFor[i] = j)

OneVote == \A m, n \in votes : m.from = n.from /\ m.term = n.term => m.to = n.to

VoteKept == \A m \in votes : Remembers(m.from, m.to, m.term)

OwnVote ==
  \A i \in Server : state[i] # "Follower" => votedFor[i] = i /\ currentTerm[i] > 0

VotesGiven ==
  \A i \in Server : \A j \in votesGranted[i] : j = i \/ Sent(j, i, currentTerm[i])

LeaderElected ==
  \A i \in Server : state[i] = "Leader" => HasQuorum(i, currentTerm[i])

\* The same remains true of a leader that has stepped down or restarted.
OnceElected ==
  \A t \in Term, i \in Server : << t, i >> \in elected =>
    /\ HasQuorum(i, t)
    /\ Remembers(i, i, t)
    /\ \A j \in Server : Sent(i, j, t) => j = i

LeaderRecorded ==
  \A i \in Server : state[i] = "Leader" => << currentTerm[i], i >> \in elected

Inv ==
  /\ TypeOK
  /\ OneVote
  /\ VoteKept
  /\ OwnVote
  /\ VotesGiven
  /\ LeaderElected
  /\ OnceElected
  /\ LeaderRecorded

(***************************************************************************)
(* Intermediate steps from the lemmas to ElectionSafety.                   *)
(***************************************************************************)
VotersMeet ==
  \A t \in Term, i, j \in Server :
    << t, i >> \in elected /\ << t, j >> \in elected =>
      \E k \in Server : (k = i \/ Sent(k, i, t)) /\ (k = j \/ Sent(k, j, t))

Steps == VotersMeet

===============================================================================
