---- MODULE RealTime ----
EXTENDS Reals
VARIABLE now

\* A happens no sooner than D and no later than E after it becomes enabled.
RTBound(A, v, D, E) ==
    \EE t : /\ t = 0
            /\ [][t' = IF (ENABLED <<A>>_v)' /\ ~<<A>>_v THEN t + now' - now ELSE 0]_<<t, v, now>>
            /\ [][A => D <= t]_v
            /\ [](t <= E)

\* Time advances without bound, in steps that leave v unchanged.
RTnow(v) ==
    LET Tick == now' \in Real /\ now' > now /\ v' = v
    IN  now \in Real /\ [][Tick]_now /\ \A r \in Real : WF_now(Tick /\ r < now')
====
