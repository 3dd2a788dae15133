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

# Result: where followers wait 150 to 155 ms, a candidate's timeout of 23 to 46 ms lowers the 95th percentile of an
# election from 5,037 ms to 259. With 150 to 300 ms, it falls from 350 ms to 248.
#
# Not modelled: logs, and the times at which the followers last heard the old leader.
