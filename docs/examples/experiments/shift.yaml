# The network becomes six times slower after a second: who copes?
experiment: shift
question: Which timeout policy decides fast both before and after the delays change?
protocol: LastVoting
n: 5
delay: exponential(1ms, mean 2ms)
loss: 0.05
change-at: 1s
later-delay: exponential(5ms, mean 15ms)
timeout: [10ms, 30ms, 100ms, 300ms, "backoff(10ms, factor 2, cap 1s)", "adaptive(2ms, 1s)"]
instances: 100
warm-up: 0
monitor: 1%
repetitions: 20
x: timeout
rules: plain
