# What do synchronisers cost when messages are lost, and the first coordinator is down?
experiment: synchronisers
protocol: LastVoting
n: 9
delay: uniform(1ms, 9ms)
loss: 0.05
crash: [none, p0]
timeout: 50ms
synchroniser: [default, broadcast, relayed]
random-numbers: shared
repetitions: 500
rules: plain
