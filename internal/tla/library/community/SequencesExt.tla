---- MODULE SequencesExt ----
EXTENDS Sequences, Naturals, FiniteSets, FiniteSetsExt, Folds, Functions, Bags, TLC

\* Folds
FoldSeq(op(_, _), base, s) == FoldFunction(op, base, s)
FoldLeft(op(_, _), base, s) == "native"
FoldRight(op(_, _), s, base) == "native"
FoldLeftDomain(op(_, _), base, s) == FoldLeft(op, base, [i \in 1..Len(s) |-> i])
FoldRightDomain(op(_, _), s, base) == FoldRight(op, [i \in 1..Len(s) |-> i], base)

\* Sequences and sets
ToSet(s) == Range(s)
ToBag(s) == BagOfAll(LAMBDA i : s[i], SetToBag(DOMAIN s))
SetToSeq(S) == "native"
SetToSeqs(S) == "native"
SetToSortSeq(S, op(_, _)) == SortSeq(SetToSeq(S), op)
SetToAllKPermutations(S) == UNION {SetToSeqs(T) : T \in SUBSET S}
TupleOf(S, n) == [1..n -> S]
SeqOf(S, n) == "native"
BoundedSeq(S, n) == SeqOf(S, n)

\* Searching
Contains(s, e) == \E i \in 1..Len(s) : s[i] = e
IsSorted(s, op(_, _)) == \A j \in 2..Len(s) : \A i \in 1..(j - 1) : op(s[i], s[j])
SelectInSeq(s, P(_)) == "native"
SelectLastInSeq(s, P(_)) == "native"
\* TLC counts from the start of s, not from m.
SelectInSubSeq(s, m, n, P(_)) == LET i == SelectInSeq(SubSeq(s, m, n), P) IN IF i = 0 THEN 0 ELSE m + i - 1
SelectLastInSubSeq(s, m, n, P(_)) == LET i == SelectLastInSeq(SubSeq(s, m, n), P) IN IF i = 0 THEN 0 ELSE m + i - 1

\* Editing
Cons(e, s) == <<e>> \o s
Snoc(e, s) == Append(s, e)
Front(s) == SubSeq(s, 1, Len(s) - 1)
Last(s) == s[Len(s)]
Reverse(s) == LET n == Len(s) + 1 IN [i \in 1..Len(s) |-> s[n - i]]
Remove(s, e) == SelectSeq(s, LAMBDA x : x # e)
ReplaceAll(s, old, new) == [i \in DOMAIN s |-> IF s[i] # old THEN s[i] ELSE new]
InsertAt(s, i, e) == Append(SubSeq(s, 1, i - 1), e) \o SubSeq(s, i, Len(s))
ReplaceAt(s, i, e) == [s EXCEPT ![i] = e]
RemoveAt(s, i) == SubSeq(s, 1, i - 1) \o SubSeq(s, i + 1, Len(s))
RemoveFirstMatch(s, P(_)) == LET i == SelectInSeq(s, P) IN IF i = 0 THEN s ELSE RemoveAt(s, i)
RemoveFirst(s, e) == RemoveFirstMatch(s, LAMBDA x : x = e)
FlattenSeq(s) == IF Len(s) = 0 THEN s ELSE FoldLeft(LAMBDA x, y : x \o y, Head(s), Tail(s))
Zip(s, t) == [i \in 1..Min({Len(s), Len(t)}) |-> <<s[i], t[i]>>]
Interleave(s, t) ==
    CASE Len(s) = 0 /\ Len(t) = 0 -> << <<>>, <<>> >>
      [] Len(s) = Len(t) -> [i \in 1..(2 * Len(s)) |-> IF i % 2 = 1 THEN <<s[(i + 1) \div 2]>> ELSE <<t[i \div 2]>>]
SeqMod(a, b) == 1 + ((a - 1) % b)

\* Parts
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s))
IsSuffix(s, t) == Len(s) <= Len(t) /\ s = SubSeq(t, 1 + Len(t) - Len(s), Len(t))
IsStrictPrefix(s, t) == Len(s) < Len(t) /\ IsPrefix(s, t)
IsStrictSuffix(s, t) == Len(s) < Len(t) /\ IsSuffix(s, t)
Prefixes(s) == {SubSeq(s, 1, n) : n \in 0..Len(s)}
Suffixes(s) == {SubSeq(s, n + 1, Len(s)) : n \in 0..Len(s)}
CommonPrefixes(S) == IF S = {} THEN {} ELSE {s \in Prefixes(CHOOSE t \in S : TRUE) : \A t \in S : IsPrefix(s, t)}
LongestCommonPrefix(S) == LET T == CommonPrefixes(S) IN CHOOSE s \in T : Len(s) + 1 = Cardinality(T)
SubSeqs(s) == UNION {Suffixes(t) : t \in Prefixes(s)}
AllSubSeqs(s) == FoldLeft(LAMBDA S, e : S \cup {Append(t, e) : t \in S}, {<<>>}, s)
LOCAL Occurrences(s, t) == {i \in 1..(1 + Len(t) - Len(s)) : SubSeq(t, i, i + Len(s) - 1) = s}
IndexFirstSubSeq(s, t) == Min(Occurrences(s, t))
ReplaceSubSeqAt(i, r, s, t) == SubSeq(t, 1, i - 1) \o r \o SubSeq(t, i + Len(s), Len(t))
ReplaceFirstSubSeq(r, s, t) == IF Occurrences(s, t) = {} THEN t ELSE ReplaceSubSeqAt(IndexFirstSubSeq(s, t), r, s, t)
ReplaceAllSubSeqs(r, s, t) ==
    LET from[i \in 1..(Len(t) + 1)] ==
            CASE i > Len(t) -> SubSeq(t, 1, 0)
              [] Len(s) = 0 -> r \o SubSeq(t, i, i) \o from[i + 1]
              [] IsPrefix(s, SubSeq(t, i, Len(t))) -> r \o from[i + Len(s)]
              [] OTHER -> SubSeq(t, i, i) \o from[i + 1]
    IN  IF s = t THEN r ELSE from[1]
====
