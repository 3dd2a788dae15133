# Two-phase commit: a coordinator that waits for all votes, and one that aborts at the first NO.
experiment: two-phase
question: What does failing fast save?
protocol: TwoPhaseCommit
n: [2, 3, 4, 5, 6, 7, 8, 9, 10]
inputs: random
delay: exponential(1ms, mean 4ms)
close: [enough, all]
timeout: 500ms
instances: 50
repetitions: 40
x: n
rules: plain

# Result: aborting at the first NO saves under 1 ms at n = 2, and about 5 ms at n = 10.
