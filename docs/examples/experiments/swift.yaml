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
