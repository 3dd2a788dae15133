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

# Waiting for a majority's wish costs time. Relaying it saves messages when rounds time out.
#
# | synchroniser | mean, ms | messages | p0 down: mean, ms | p0 down: messages |
# |--------------|----------|----------|-------------------|-------------------|
# | default      | 29       | 48       | 131               | 180               |
# | broadcast    | 51       | 73       | 165               | 182               |
# | relayed      | 55       | 65       | 181               | 111               |
