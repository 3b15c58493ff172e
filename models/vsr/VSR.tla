---------------------------------- MODULE VSR ----------------------------------
(***************************************************************************)
(* Viewstamped Replication, after                                          *)
(*                                                                         *)
(*    Barbara Liskov and James Cowling: Viewstamped Replication Revisited. *)
(*    MIT-CSAIL-TR-2012-021, section 4.                                    *)
(*                                                                         *)
(* There are three replicas without disks.  Replica v is the primary of    *)
(* view v.                                                                 *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  Views,      \* The last view.
  Length,     \* The length of the longest log.
  Crashes,    \* How often replicas can crash.
  Bug         \* The name of the mistake that is built in, or "none".

Bugs ==
  { "forgotten-view-change", "length-first", "recovering-joins", "no-nonce",
    "old-primary", "view-first", "gap", "lone-view-change" }

ASSUME /\ Views \in 1 .. 3
       /\ Length \in Nat
       /\ Crashes \in Nat
       /\ Bug \in Bugs \cup {"none"}

Replica == 1 .. 3

VARIABLES
  view,         \* view[r] is the view that r is in or changes to, or 0 while it recovers.
  last,         \* last[r] is the last view in which r was normal.
  log,          \* log[r] is a sequence of operations, each written as the view that it is from.
  messages,     \* The messages that can be received.
  committed,    \* The longest log that was committed,
  committedIn,  \* and the view in which that was, or 0.
  crashes       \* How often replicas have crashed.

vars == << view, last, log, messages, committed, committedIn, crashes >>

Init ==
  /\ view        = [r \in Replica |-> 1]
  /\ last        = [r \in Replica |-> 1]
  /\ log         = [r \in Replica |-> << >>]
  /\ messages    = {}
  /\ committed   = << >>
  /\ committedIn = 0
  /\ crashes     = 0

Normal(r) == view[r] > 0 /\ last[r] = view[r]

StartViewChangeOf(r, v) == [type |-> "StartViewChange", from |-> r, view |-> v]

DoViewChangeOf(r) == [type |-> "DoViewChange", from |-> r, view |-> view[r], last |-> last[r], log |-> log[r]]

-------------------------------------------------------------------------------
(***************************************************************************)
(* Normal operation: the primary p has a new operation, its backups have   *)
(* the operations in the same order, and what p and a backup have is       *)
(* committed.                                                              *)
(***************************************************************************)
Prepare(p) ==
  /\ Normal(p)
  /\ view[p] = p
  /\ Len(log[p]) < Length
  /\ log' = [log EXCEPT ![p] = Append(@, p)]
  /\ UNCHANGED << view, last, messages, committed, committedIn, crashes >>

PrepareOk(r, p) ==
  /\ Normal(p)
  /\ Normal(r)
  /\ view[p] = p
  /\ view[r] = p
  /\ Len(log[r]) < Len(log[p])
  /\ log' = [log EXCEPT ![r] =
       IF Bug = "gap" THEN [n \in 1 .. Len(log[p]) |-> IF n <= Len(@) THEN @[n] ELSE IF n = Len(log[p]) THEN log[p][n] ELSE 0]
       ELSE Append(@, log[p][Len(@) + 1])]
  /\ UNCHANGED << view, last, messages, committed, committedIn, crashes >>

Commit(p) ==
  LET n == Len(committed) + 1
  IN  /\ Normal(p)
      /\ view[p] = p
      /\ n <= Len(log[p])
      /\ {r \in Replica \ {p} : Normal(r) /\ view[r] = p /\ n <= Len(log[r])} # {}
      /\ committed' = Append(committed, log[p][n])
      /\ committedIn' = p
      /\ UNCHANGED << view, last, log, messages, crashes >>

-------------------------------------------------------------------------------
(***************************************************************************)
(* View change: r leaves its view, because of a timeout or of a message.   *)
(***************************************************************************)
StartViewChange(r, v) ==
  /\ view[r] < v
  /\ Bug # "recovering-joins" => view[r] > 0
  /\ v > view[r] + 1 => {StartViewChangeOf(q, v) : q \in Replica \ {r}} \cap messages # {}
  /\ view' = [view EXCEPT ![r] = v]
  /\ messages' = messages \cup {StartViewChangeOf(r, v)}
  /\ UNCHANGED << last, log, committed, committedIn, crashes >>

(***************************************************************************)
(* r knows of another replica that changes to the view, and sends its log  *)
(* to the new primary.                                                     *)
(***************************************************************************)
DoViewChange(r) ==
  LET m == DoViewChangeOf(r)
  IN  /\ last[r] < view[r]
      /\ Bug # "lone-view-change" => {StartViewChangeOf(q, view[r]) : q \in Replica \ {r}} \cap messages # {}
      /\ m \notin messages
      /\ messages' = messages \cup {m}
      /\ UNCHANGED << view, last, log, committed, committedIn, crashes >>

(***************************************************************************)
(* Whether the log of message m is to be preferred to the one of n.        *)
(***************************************************************************)
Newer(m, n) ==
  IF m.last # n.last /\ Bug # "length-first" THEN m.last > n.last ELSE Len(m.log) > Len(n.log)

(***************************************************************************)
(* The new primary p has a message of its own, and m of another replica.   *)
(***************************************************************************)
StartView(p, m) ==
  LET own  == DoViewChangeOf(p)
      best == IF Newer(m, own) THEN m.log ELSE log[p]
  IN  /\ m.type = "DoViewChange"
      /\ m.view = p
      /\ m.from # p
      /\ view[p] = p
      /\ last[p] < p
      /\ own \in messages
      /\ last' = [last EXCEPT ![p] = p]
      /\ log'  = [log EXCEPT ![p] = best]
      /\ messages' = messages \cup {[type |-> "StartView", from |-> p, view |-> p, log |-> best]}
      /\ UNCHANGED << view, committed, committedIn, crashes >>

EnterView(r, m) ==
  /\ m.type = "StartView"
  /\ view[r] > 0
  /\ view[r] <= m.view
  /\ last[r] < m.view
  /\ m.from # r
  /\ view' = [view EXCEPT ![r] = m.view]
  /\ last' = [last EXCEPT ![r] = m.view]
  /\ log'  = [log EXCEPT ![r] = IF Bug = "view-first" THEN << >> ELSE m.log]
  /\ UNCHANGED << messages, committed, committedIn, crashes >>

-------------------------------------------------------------------------------
(***************************************************************************)
(* Recovery: r loses everything, and also what it has sent to itself.  No  *)
(* more than one replica is down or recovers at a time.                    *)
(***************************************************************************)
Crash(r) ==
  /\ \A q \in Replica : view[q] > 0
  /\ crashes < Crashes
  /\ view' = [view EXCEPT ![r] = 0]
  /\ last' = [last EXCEPT ![r] = 0]
  /\ log'  = [log EXCEPT ![r] = << >>]
  /\ messages' = {m \in messages : ~(m.type = "DoViewChange" /\ m.from = r /\ m.view = r)}
  /\ crashes'  = crashes + 1
  /\ UNCHANGED << committed, committedIn >>

(***************************************************************************)
(* q answers r, with its log if it is the primary.  From now on it knows   *)
(* that r has crashed, and ignores what r sent to it before.  The number   *)
(* of the crash is the nonce.                                              *)
(***************************************************************************)
RecoveryResponse(q, r) ==
  LET m == [type |-> "RecoveryResponse", from |-> q, to |-> r, nonce |-> crashes, view |-> view[q],
            log |-> IF view[q] = q THEN log[q] ELSE << >>]
      replaced == {n \in messages : n.type = "RecoveryResponse" /\ n.from = q /\ n.to = r}
      ignored  == IF Bug = "forgotten-view-change" THEN {}
                  ELSE {n \in messages : n.type = "DoViewChange" /\ n.from = r /\ n.view = q}
  IN  /\ view[r] = 0
      /\ Normal(q)
      /\ m \notin messages
      /\ messages' = ((messages \ replaced) \ ignored) \cup {m}
      /\ UNCHANGED << view, last, log, committed, committedIn, crashes >>

Answers(r) ==
  {m \in messages : m.type = "RecoveryResponse" /\ m.to = r /\ (Bug = "no-nonce" \/ m.nonce = crashes)}

(***************************************************************************)
(* r has the answers of both others, and m is the one of the primary of    *)
(* the latest view among them.                                             *)
(***************************************************************************)
Recover(r, m) ==
  /\ view[r] = 0
  /\ m \in Answers(r)
  /\ m.from = m.view
  /\ {n \in Answers(r) : n.from # m.from /\ (n.view <= m.view \/ Bug = "old-primary")} # {}
  /\ view' = [view EXCEPT ![r] = m.view]
  /\ last' = [last EXCEPT ![r] = m.view]
  /\ log'  = [log EXCEPT ![r] = m.log]
  /\ UNCHANGED << messages, committed, committedIn, crashes >>

-------------------------------------------------------------------------------
Next ==
  \/ \E p \in Replica : Prepare(p)
  \/ \E p \in Replica : \E r \in Replica \ {p} : PrepareOk(r, p)
  \/ \E p \in Replica : Commit(p)
  \/ \E r \in Replica, v \in 2 .. Views : StartViewChange(r, v)
  \/ \E r \in Replica : DoViewChange(r)
  \/ \E p \in Replica, m \in messages : StartView(p, m)
  \/ \E r \in Replica, m \in messages : EnterView(r, m)
  \/ \E r \in Replica : Crash(r)
  \/ \E r \in Replica : \E q \in Replica \ {r} : RecoveryResponse(q, r)
  \/ \E r \in Replica, m \in messages : Recover(r, m)

Spec == Init /\ [][Next]_vars

(***************************************************************************)
(* The primary of a later view has all operations that were committed.     *)
(***************************************************************************)
NothingLost ==
  \A r \in Replica : Normal(r) /\ view[r] = r /\ r > committedIn =>
    /\ Len(log[r]) >= Len(committed)
    /\ SubSeq(log[r], 1, Len(committed)) = committed

===============================================================================
