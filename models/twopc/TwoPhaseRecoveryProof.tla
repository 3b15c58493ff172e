------------------------- MODULE TwoPhaseRecoveryProof ------------------------
(***************************************************************************)
(* The inductive invariant of two-phase commit with crashes and recovery,  *)
(* for "mcheck prove twopc --all-sizes".  The lemmas are those of          *)
(* recovery_lemmas.go.                                                     *)
(***************************************************************************)
EXTENDS TwoPhaseRecovery

Voted(r) == [type |-> "Prepared", rm |-> r] \in msgs

Report(c, r) == successors[c].reports[r]

\* A coordinator from first on that r has obeyed has decided d.
DecidedFor(r, d, first) == \E c \in first .. promised[r] : Decision(c) = d

-------------------------------------------------------------------------------
LogAgrees == \A r \in RM : rmState[r] = rmLog[r]

VotedOrNot ==
  \A r \in RM : rmState[r] # "aborted" => (Voted(r) <=> rmState[r] # "working")

CountedVoted == \A r \in RM : r \in tmPrepared => Voted(r)

Reported ==
  \A r \in RM, c \in 1 .. Len(successors) :
    IF Report(c, r) = "none" THEN successors[c].state = "init" ELSE promised[r] >= c

ReportTrue ==
  \A r \in RM, c \in 1 .. Len(successors) :
    /\ Report(c, r) = "working" => ~ Voted(r)
    /\ Report(c, r) = "prepared" =>
         /\ Voted(r)
         /\ rmState[r] = "committed" => DecidedFor(r, "committed", c)
         /\ rmState[r] = "aborted" => DecidedFor(r, "aborted", c)
    /\ Report(c, r) \in {"committed", "aborted"} => rmState[r] = Report(c, r)

CommitVoted ==
  \A r \in RM, c \in 0 .. Len(successors) : Decision(c) = "committed" => Voted(r)

CommitDecided ==
  \A r \in RM : rmState[r] = "committed" => DecidedFor(r, "committed", 0)

AbortDecided ==
  \A r \in RM : rmState[r] = "aborted" /\ Voted(r) => DecidedFor(r, "aborted", 0)

Overruled(d, other) ==
  \A r \in RM, c \in 0 .. Len(successors) :
    Decision(c) = d /\ rmState[r] = other => DecidedFor(r, other, c + 1)

CommitOverruled == Overruled("committed", "aborted")

AbortOverruled == Overruled("aborted", "committed")

(***************************************************************************)
(* TCConsistent follows from the other lemmas by considering the last      *)
(* coordinator that has decided.  A solver does not find that argument,    *)
(* but does show that TCConsistent is preserved.                           *)
(***************************************************************************)
Inv ==
  /\ TypeOK
  /\ LogAgrees
  /\ VotedOrNot
  /\ CountedVoted
  /\ Reported
  /\ ReportTrue
  /\ CommitVoted
  /\ CommitDecided
  /\ AbortDecided
  /\ CommitOverruled
  /\ AbortOverruled
  /\ TCConsistent

===============================================================================
