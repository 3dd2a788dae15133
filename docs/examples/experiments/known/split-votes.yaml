# The limit falls between the end of the first term and the start of the second, so an undecided run is a split vote.
experiment: split-votes
question: How often does an election among four of five servers split the vote?
protocol: Election
n: 5
crash: p4
delay: [10ms, 20ms]
timeout: random(150ms, 250ms)
catch-up: first
limit: 300ms
repetitions: 10000
rules: plain

# Known value: 5.2 % and 18.1 % (Ongaro, "Consensus: Bridging Theory and Practice", 2014, "How common are split
# votes?"). Pass --classpath Election.java and --undecided 100%.
