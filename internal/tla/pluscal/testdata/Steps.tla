---- MODULE Steps ----
EXTENDS Naturals, Sequences, TLC
(* --fair algorithm Steps {
  variables total = 0, last, box = [a |-> 1, b |-> <<1, 2>>];
  define { Small == total < 9 }
  macro Add(to, n) { assert n > 0; to := to + n }
  procedure Count(n) variable twice = 2 * n; {
    top:- if (n = 0) { return } else { Add(total, twice); call Count(n - 1); return }
  }
  fair+ process (Clerk = 0) variable kept = 1; {
    file: either { box.a := kept || box.b[1] := total } or { await Small; last := (total + 1) * 2 }
  }
  fair process (Worker \in {1, 2}) variable left \in {0, 1}; {
    top: while (left > 0) {
      with (k \in {1, 2}; j = k) { left := left - 1; last := left + j };
      more:+ if (left = 0 /\ \/ total = 0
                             \/ total = 2
                          /\ Small) { call Count(1) }
    }
  }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "7c28162a" /\ chksum(tla) = "77b8c0e2")
\* Label top of procedure Count at line 8 col 11 changed to top_
CONSTANT defaultInitValue
VARIABLES pc, total, last, box, stack

(* define statement *)
Small == total < 9

VARIABLES n, twice, kept, left

vars == << pc, total, last, box, stack, n, twice, kept, left >>

ProcSet == {0} \cup ({1, 2})

Init == (* Global variables *)
        /\ total = 0
        /\ last = defaultInitValue
        /\ box = [a |-> 1, b |-> <<1, 2>>]
        (* Procedure Count *)
        /\ n = [ self \in ProcSet |-> defaultInitValue]
        /\ twice = [ self \in ProcSet |-> 2 * n[self]]
        (* Process Clerk *)
        /\ kept = 1
        (* Process Worker *)
        /\ left \in [{1, 2} -> {0, 1}]
        /\ stack = [self \in ProcSet |-> << >>]
        /\ pc = [self \in ProcSet |-> CASE self = 0 -> "file"
                                        [] self \in {1, 2} -> "top"]

top_(self) == /\ pc[self] = "top_"
              /\ IF n[self] = 0
                    THEN /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
                         /\ twice' = [twice EXCEPT ![self] = Head(stack[self]).twice]
                         /\ n' = [n EXCEPT ![self] = Head(stack[self]).n]
                         /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
                         /\ total' = total
                    ELSE /\ Assert(twice[self] > 0, 
                                   "Failure of assertion at line 6, column 22 of macro called at line 8, column 40.")
                         /\ total' = total + twice[self]
                         /\ n' = [n EXCEPT ![self] = n[self] - 1]
                         /\ twice' = [twice EXCEPT ![self] = 2 * n'[self]]
                         /\ pc' = [pc EXCEPT ![self] = "top_"]
                         /\ stack' = stack
              /\ UNCHANGED << last, box, kept, left >>

Count(self) == top_(self)

file == /\ pc[0] = "file"
        /\ \/ /\ box' = [box EXCEPT !.a = kept,
                                    !.b[1] = total]
              /\ last' = last
           \/ /\ Small
              /\ last' = (total + 1) * 2
              /\ box' = box
        /\ pc' = [pc EXCEPT ![0] = "Done"]
        /\ UNCHANGED << total, stack, n, twice, kept, left >>

Clerk == file

top(self) == /\ pc[self] = "top"
             /\ IF left[self] > 0
                   THEN /\ \E k \in {1, 2}:
                             LET j == k IN
                               /\ left' = [left EXCEPT ![self] = left[self] - 1]
                               /\ last' = left'[self] + j
                        /\ pc' = [pc EXCEPT ![self] = "more"]
                   ELSE /\ pc' = [pc EXCEPT ![self] = "Done"]
                        /\ UNCHANGED << last, left >>
             /\ UNCHANGED << total, box, stack, n, twice, kept >>

more(self) == /\ pc[self] = "more"
              /\ IF left[self] = 0 /\ \/ total = 0
                                      \/ total = 2
                                   /\ Small
                    THEN /\ /\ n' = [n EXCEPT ![self] = 1]
                            /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "Count",
                                                                     pc        |->  "top",
                                                                     twice     |->  twice[self],
                                                                     n         |->  n[self] ] >>
                                                                 \o stack[self]]
                         /\ twice' = [twice EXCEPT ![self] = 2 * n'[self]]
                         /\ pc' = [pc EXCEPT ![self] = "top_"]
                    ELSE /\ pc' = [pc EXCEPT ![self] = "top"]
                         /\ UNCHANGED << stack, n, twice >>
              /\ UNCHANGED << total, last, box, kept, left >>

Worker(self) == top(self) \/ more(self)

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == Clerk
           \/ (\E self \in ProcSet: Count(self))
           \/ (\E self \in {1, 2}: Worker(self))
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(Next)
        /\ SF_vars(Clerk)
        /\ \A self \in {1, 2} : /\ WF_vars(Worker(self))
                                /\ SF_vars(more(self))
                                /\ WF_vars((pc[self] # "top_") /\ Count(self))

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
