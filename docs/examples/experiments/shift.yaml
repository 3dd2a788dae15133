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

# The latency is the mean of all instances, with the cold start of the adaptive policy:
#
# | timeout                           | decided, % | decisions/s over the run | latency, ms |
# |-----------------------------------|------------|--------------------------|-------------|
# | 10 ms                             | 60         | 0.98                     | never       |
# | 30 ms                             | 100        | 4.2                      | 239         |
# | 100 ms                            | 100        | 19.8                     | 51          |
# | 300 ms                            | 100        | 16.3                     | 61          |
# | backoff(10 ms, factor 2, cap 1 s) | 100        | 11.1                     | 90          |
# | adaptive(2 ms, 1 s)               | 100        | 15.7                     | 64          |
#
# A fixed timeout is best if you know the right value, and too long is much cheaper than too short. With 10 ms,
# decisions all but stop after the change, so the study exits with 2. The adaptive policy comes closest without that
# knowledge. A back-off starts every instance at 10 ms again.
