------------------------------ MODULE VotingProof -----------------------------
(***************************************************************************)
(* The inductive invariant of Voting, for "mcheck prove voting --all-      *)
(* sizes".  The lemmas are those of induction.go.                          *)
(***************************************************************************)
EXTENDS Voting

Inv ==
  /\ TypeOK
  /\ OneValuePerBallot
  /\ VotesSafe

===============================================================================
