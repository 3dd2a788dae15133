# The group can decide 250 instances a second. For one second it is asked for 300.
experiment: storm
question: Does the group recover from a second of overload?
protocol: LastVoting
delay: 5ms
compute: 1ms
load: rate(100/s) + rate(300/s)@2s..3s
duration: 12s
timeout: ["backoff(100ms, 2, 2s)", "elastic(100ms, 2, 2s)"]
rules: default
warm-up: 0
random-numbers: shared
repetitions: 3
