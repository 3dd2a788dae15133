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
