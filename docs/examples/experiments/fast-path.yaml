# One-step consensus against the consensus that it falls back on.
experiment: fast-path
question: When does a fast path pay?
protocol: [LastVoting, OneStepLastVoting, Paxos, OneStepPaxos]
n: 4
inputs: [equal, different]
delay: exponential(1ms, mean 4ms)
timeout: 500ms
instances: 50
repetitions: 20
rules: default
warm-up: none
