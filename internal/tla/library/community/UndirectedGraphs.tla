---- MODULE UndirectedGraphs ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets
\* A graph is a record of a set of nodes and a set of edges, which are sets of one or two nodes.
IsUndirectedGraph(G) ==
    DOMAIN G = {"node", "edge"} /\ \A e \in G.edge : e \subseteq G.node /\ Cardinality(e) \in {1, 2}
IsLoopFreeUndirectedGraph(G) == IsUndirectedGraph(G) /\ \A e \in G.edge : Cardinality(e) = 2
UndirectedGraphs(S) == [node : {S}, edge : SUBSET {{m, n} : m, n \in S}]
UndirectedSubgraph(G) ==
    UNION {[node : {S}, edge : SUBSET {e \in G.edge : Cardinality(e) \in 1..2 /\ e \subseteq S}] : S \in SUBSET G.node}

LOCAL Reach(S, next(_)) == "native"
LOCAL Walks(S, next(_)) == "native"
LOCAL Adjacent(G, n) == {m \in G.node : {m, n} \in G.edge}
LOCAL Component(G, n) == Reach({n}, LAMBDA m : Adjacent(G, m))
Path(G) == {p \in Seq(G.node) : Len(p) > 0 /\ \A i \in 2..Len(p) : {p[i - 1], p[i]} \in G.edge}
SimplePath(G) == Walks(G.node, LAMBDA m : Adjacent(G, m))
AreConnectedIn(m, n, G) == m \in G.node /\ n \in Component(G, m)
ConnectedComponents(G) == {Component(G, n) : n \in G.node}
IsStronglyConnected(G) == Cardinality(ConnectedComponents(G)) = 1
====
