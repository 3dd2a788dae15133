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

# The leader of five servers has crashed, and a message takes L = 7.5 ms. Each server draws its timeout from T to T + R.
# Ongaro derives the mean time to elect a leader, and measures LogCabin on a LAN. Results in ms:
#
# | timeout    | formula, mean | Earshot, mean | Earshot, median | published for LogCabin      |
# |------------|---------------|---------------|-----------------|-----------------------------|
# | always 150 | never         | never         | never           | consistently over 10,000    |
# | 150 to 155 | never         | > 2,527       | 1,841           | median 287                  |
# | 150 to 175 | 257           | 246           | 172             |                             |
# | 150 to 200 | 196           | 191           | 175             | at most 513 in 1,000 trials |
# | 150 to 300 | 198           | 194           | 182             |                             |
# | 12 to 24   | 152           | 70            | 60              | mean 35                     |
#
# The formula is (T + R/5 + L) / (1 - s) + L, where s = 1 - (1 - l)^4 - 4l(1 - l)^3, with l = L/R, is the probability of
# a split vote. It assumes that all timers restart together after a split vote. Here they drift apart, as in Raft, so
# narrow ranges do better than it says. A few elections with 150 to 155 ms outlast the limit, so that mean is a lower
# bound.
#
# For a WAN, Ongaro's simulator gave about 475 ms with one server down, and about 650 ms with two.
# Earshot gives 467 ms and 617 ms, with these options:
#   --set repetitions=2000 --set 'delay=uniform(30ms, 40ms)' --set 'timeout=random(300ms, 600ms)' --set 'crash=p4,p3 + p4'
#
# Not modelled: disk writes, varying delays on the LAN, and logs that differ, which left two of LogCabin's four servers
# ineligible. LogCabin's leader crashed between two heartbeats, and its time includes the new leader's first heartbeat.
# Here timers start at 0, votes go to everybody, and the first server that counts a majority ends the election. So the
# LAN figures are not directly comparable, and those of LogCabin for the two narrowest random ranges are not reproduced.
