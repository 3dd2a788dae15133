experiment: own
protocol: [library.Tally, sequences.Auction]
delay: uniform(1ms, 9ms)
loss: 0.05
journal: 1ms
crash: p1@12ms..60ms
instances: 3
