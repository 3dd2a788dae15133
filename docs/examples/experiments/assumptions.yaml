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

# Percentages of 1,000 instances, with their 95 % intervals:
#
# | timeout | FloodMin: assumption held | FloodMin: claim violated | UniformVoting: assumption held | UniformVoting: uniform round | LastVoting: good phase |
# |---------|---------------------------|--------------------------|--------------------------------|------------------------------|------------------------|
# | 10 ms   | 5 [3, 6]                  | 94                       | 100 [93, 100]                  | 14 [11, 16]                  | 18 [15, 20]            |
# | 15 ms   | 53 [50, 56]               | 39                       | 100 [93, 100]                  | 60 [56, 63]                  | 64 [61, 67]            |
# | 20 ms   | 74 [71, 76]               | 19                       | 100 [93, 100]                  | 77 [74, 80]                  | 90 [88, 92]            |
# | 30 ms   | 81 [78, 84]               | 14                       | 100 [93, 100]                  | 82 [79, 84]                  | 95 [94, 97]            |
# | 50 ms   | 81 [78, 83]               | 14                       | 100 [93, 100]                  | 83 [80, 86]                  | 99 [98, 99]            |
#
# FloodMin assumes that only crashes lose messages, which no timeout can ensure, so the study exits with 1. For the
# other two, the timeout determines only how soon a good phase guarantees a decision.
