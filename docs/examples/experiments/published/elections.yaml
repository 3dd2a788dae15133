# After Ongaro, "Consensus: Bridging Theory and Practice", 2014, the chapter on leader election. The old leader, p4, is down.
# Pass RaftTerms.java as --classpath. Equal timeouts elect nobody, so pass --undecided 100%.
experiment: elections
question: How long does Raft take to elect a leader, by the range of its random timeouts?
protocol: RaftTerms
n: 5
crash: p4
delay: 7.5ms
order: fifo
timeout:
  - 150ms
  - random(150ms, 155ms)
  - random(150ms, 175ms)
  - random(150ms, 200ms)
  - random(150ms, 300ms)
  - random(12ms, 24ms)
# A request for a vote ends the wait at once, and only the timeouts can end a split vote.
catch-up: first
rules: plain
end: first
limit: 10s
repetitions: 200
