# Each process crashes about once a second, and is back after a tenth of one.
experiment: recovery
question: What does a journal cost, and what does it save when processes crash?
protocol: LastVoting
n: 3
delay: exponential(1ms, mean 2ms)
timeout: 50ms
crash: [none, "random(every 1s, lasting 100ms)"]
journal: [none, 0ms, 1ms, 5ms]
instances: 100
limit: 20s
repetitions: 20
x: journal
rules: default
warm-up: none

# The latency is the mean without crashes:
#
# | journal | latency, ms | decisions/s | decided with crashes, % |
# |---------|-------------|-------------|-------------------------|
# | none    | 11          | 94          | 96.4                    |
# | 0 ms    | 11          | 94          | 100.0                   |
# | 1 ms    | 15          | 65          | 100.0                   |
# | 5 ms    | 36          | 28          | 100.0                   |
#
# A decision takes five syncs in a row: one before each of the four messages of a phase, and one before the result.
# Without a journal, an instance that loses a majority to crashes is never decided, so the study exits with 2.
