# How often what a proof assumes is so, and what becomes of those whose safety rests on it.
experiment: assumptions
question: How long must rounds be for the assumptions of proofs to hold?
protocol: [FloodMin, UniformVoting, LastVoting]
n: 5
inputs: random
delay: log-normal(median 5ms, sigma 0.5)
loss: 0.01
synchrony: acknowledged
catch-up: never
timeout: [10ms, 15ms, 20ms, 30ms, 50ms]
instances: 20
repetitions: 50
limit: 20s
rules: plain
