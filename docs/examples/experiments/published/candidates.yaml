# After Howard, "ARC: Analysis of Raft Consensus", 2014. The old leader, p4, is down.
experiment: candidates
question: Does a separate, short timeout for candidates elect a leader sooner?
protocol: RaftTerms.java
sources: Roles.java
n: 5
crash: p4
delay: normal(mean 7ms, deviation 2ms)
order: fifo
timeout:
  - class:Roles(low 150ms, high {155ms, 175ms, 200ms, 300ms}, candidate {0ms, 23ms}, growth 1)
  - class:Roles(low 150ms, high {155ms, 175ms, 200ms, 300ms}, candidate 23ms, growth 2)
catch-up: first
rules: plain
end: first
repetitions: 1000
x: high
goal: p95
plot-y: p95
warm-up: none
