# With equal inputs, three processes have decided when all six messages of the first round have arrived.
experiment: slowest-link
question: How long does a round take that waits for everybody?
protocol: OneThirdRule
n: 3
inputs: equal
delay: exponential(0ms, mean 10ms)
timeout: never
catch-up: never
repetitions: 5000
rules: plain

# Known value: (1 + 1/2 + ... + 1/6) * 10 ms = 24.5 ms.
