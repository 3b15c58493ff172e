---- MODULE Calls ----
(* --algorithm Calls {
  variables total = 0, seen = [p \in {1, 2} |-> 0];
  define { Small == /\ total < 9
                    /\ total >= 0 }
  macro Add(to, n) { await n > 0 /\ Small; to := to + n }
  procedure Count(n) variable left = 2; {
    top: if (n = 0) { return } else if (n = 1) { call Count(0); return };
    more:+ either { Add(seen[self], n - 1); goto top } or { call Count(n - 1); back: return }
  }
  fair process (Worker \in {1, 2}) variable left \in {1, 2}; {
    top: while (left > 0) {
      with (k \in {1, 2}; j = k) { total := j || left := left - 1 };
      if (total = 2) { call Count(2) };
      check: assert total # 3 \/ "a" = "b"; \* never
    }
  }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "cea27d77" /\ chksum(tla) = "bb0f730f")
\* The translation is left out.
\* END TRANSLATION
====
