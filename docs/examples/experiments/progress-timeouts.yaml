# The cost of a timeout where rounds close only by it, and where they do not.
experiment: progress-timeouts
question: What does the timeout cost at n = 9 where rounds wait for it, and where they close on a quorum?
protocol: LastVoting
n: 9
delay: log-normal(median 120us, sigma 0.3)
close: [enough, timeout-only]
load: [sequential, window(20)]
timeout: [1ms, 2ms, 3ms, 5ms, 10ms, 20ms, 50ms]
instances: 100
repetitions: 20
rules: plain
