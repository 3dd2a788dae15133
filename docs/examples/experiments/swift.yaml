# What does it save to wait briefly before catching up?
experiment: swift
protocol: [Paxos, ShortLastVoting, NewAlgorithm, LastVoting]
n: 4
delay: uniform(1ms, 9ms)
loss: [0, 0.05]
catch-up: [first, swift]
repetitions: 5000
rules: default
warm-up: none

# Mean latency in ms:
#
# | protocol        | first | swift | first, 5 % loss | swift, 5 % loss |
# |-----------------|-------|-------|-----------------|-----------------|
# | Paxos           | 267   | 11    | 427             | 24              |
# | ShortLastVoting | 283   | 16    | 450             | 33              |
# | NewAlgorithm    | 57    | 19    | 179             | 39              |
# | LastVoting      | 22    | 22    | 47              | 48              |
