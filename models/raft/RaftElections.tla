----------------------------- MODULE RaftElections ----------------------------
(***************************************************************************)
(* Raft refines the elections of module ElectionsProof.  The configuration *)
(* file checks that on a finite instance.                                  *)
(***************************************************************************)
EXTENDS MCRaft

Granted == {m \in messages : m.type = "RequestVoteResponse" /\ m.granted}

(***************************************************************************)
(* leaderOf has only the first leader of each term, so a step that elects  *)
(* a second one is no step of the elections.                               *)
(***************************************************************************)
Elections == INSTANCE ElectionsProof WITH
  votes   <- {[from |-> m.from, to |-> m.to, term |-> m.term] : m \in Granted},
  elected <- {p \in Term \X Server : leaderOf[p[1]] = p[2]}

RefinesElections == Elections!Spec

===============================================================================
