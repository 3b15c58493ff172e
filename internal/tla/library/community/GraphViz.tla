---- MODULE GraphViz ----
DotDiGraph(G, nodeLabel(_), edgeLabel(_)) == "native"
====
