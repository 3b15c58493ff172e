---------------------------- MODULE MultiPaxosProof ----------------------------
(***************************************************************************)
(* The inductive invariant of Multi-Paxos, for "mcheck prove multipaxos    *)
(* --all-sizes". The behaviours and the properties are those of module     *)
(* MultiPaxos, which is instantiated only to give all variables a type.    *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Sequences
CONSTANTS Acceptor, Learner, Command, Noop, Nil, Bug
VARIABLES maxBal, votes, leading, log, learned, msgs

M == INSTANCE MultiPaxos

ASSUME /\ Noop \notin Command \cup {Nil}
       /\ Nil \notin Command
       /\ Bug \in M!Bugs \cup {"none"}

Ballot == M!Ballot
Slot   == M!Slot
Init   == M!Init
Next   == M!Next

\* The types are loose, because each condition on a report slows the solver.
Report  == [Slot -> [bal : Int, val : M!Entry \cup {Nil}]]
Message == [type : {"1a"}, bal : Ballot]
             \cup [type : {"1b"}, bal : Ballot, acc : Acceptor, votes : Report]
             \cup [type : {"2b"}, bal : Ballot, acc : Acceptor, slot : Slot]

TypeOK ==
  /\ maxBal  \in [Acceptor -> Int]
  /\ votes   \in [Acceptor -> Report]
  /\ leading \in [Ballot -> BOOLEAN]
  /\ log     \in [Ballot -> Seq(M!Entry)]
  /\ learned \in [Learner -> Seq(M!Entry)]
  /\ msgs    \subseteq Message

Voted(a, b, s)    == [type |-> "2b", bal |-> b, acc |-> a, slot |-> s] \in msgs
Filled(b, s)      == s <= Len(log[b])
Proposed(b, s, e) == Filled(b, s) /\ log[b][s] = e
Majorities        == {Q \in SUBSET Acceptor : Cardinality(Q) >= M!Majority}

\* Each acceptor of Q has voted in ballot b and slot s, or still can.
Choosable(Q, b, s) == \A a \in Q : Voted(a, b, s) \/ maxBal[a] <= b

-------------------------------------------------------------------------------
OnlyLeadersPropose == \A b \in Ballot : ~ leading[b] => Len(log[b]) = 0

VoteProposed ==
  \A a \in Acceptor, b \in Ballot, s \in Slot :
    Voted(a, b, s) => Filled(b, s) /\ b <= votes[a][s].bal

LatestVote ==
  \A a \in Acceptor, s \in Slot :
    LET v == votes[a][s]
    IN  v.bal <= maxBal[a] /\ (v.bal > 0 => Proposed(v.bal, s, v.val))

PromiseKept == \A m \in msgs : m.type = "1b" => m.bal <= maxBal[m.acc]

ReportProposed ==
  \A m \in msgs : m.type = "1b" => \A s \in Slot :
    LET v == m.votes[s]
    IN  v.bal < m.bal /\ (v.bal > 0 => Proposed(v.bal, s, v.val))

ReportLatest ==
  \A m \in msgs : m.type = "1b" => \A c \in Ballot, s \in Slot :
    Voted(m.acc, c, s) => c <= m.votes[s].bal \/ c >= m.bal

\* A leader has adopted each entry that a lower ballot has chosen, or can choose.
ChoosableFilled ==
  \A b, c \in Ballot, s \in Slot, Q \in Majorities :
    leading[b] /\ c < b /\ Choosable(Q, c, s) => Filled(b, s) /\ Filled(c, s)

ChoosableAdopted ==
  \A b, c \in Ballot, s \in Slot, Q \in Majorities :
    c < b /\ Choosable(Q, c, s) /\ Filled(b, s) /\ Filled(c, s) =>
      log[b][s] = log[c][s]

\* With t in place of s, the solver applies this to every position of a log.
LearnedVoted ==
  \A l \in Learner : \A s \in DOMAIN learned[l] :
    \E b \in Ballot, t \in Slot, Q \in Majorities :
      t = s /\ Proposed(b, t, learned[l][t]) /\ \A a \in Q : Voted(a, b, t)

Inv ==
  /\ TypeOK /\ OnlyLeadersPropose /\ VoteProposed /\ LatestVote
  /\ PromiseKept /\ ReportProposed /\ ReportLatest /\ ChoosableFilled
  /\ ChoosableAdopted /\ LearnedVoted

-------------------------------------------------------------------------------
(***************************************************************************)
(* Intermediate steps. The first is the core of Lemma 4 of the written     *)
(* proof: if a majority can choose in ballot c, each vote that is reported *)
(* from c or later is for the entry of c.                                  *)
(***************************************************************************)
LaterReportsAgree ==
  \A m \in msgs, c \in Ballot, s \in Slot, Q \in Majorities :
    m.type = "1b" /\ Choosable(Q, c, s) /\ c <= m.votes[s].bal =>
      Proposed(c, s, m.votes[s].val)

MajorityChooses ==
  \A b \in Ballot, s \in Slot, Q \in Majorities :
    (\A a \in Q : Voted(a, b, s)) => M!ChosenIn(b, s)

ChosenFilled == \A b \in Ballot, s \in Slot : M!ChosenIn(b, s) => Filled(b, s)

SlotAgreement     == M!SlotAgreement
LearnedChosen     == M!LearnedChosen
PrefixConsistency == M!PrefixConsistency

Steps ==
  LaterReportsAgree /\ MajorityChooses /\ ChosenFilled
  /\ SlotAgreement /\ LearnedChosen

\* The bounds within which the lemmas are searched for a violation.
SmallNat == 0 .. 2
Bounded  == \A b \in Ballot : Len(log[b]) <= 1
===============================================================================
