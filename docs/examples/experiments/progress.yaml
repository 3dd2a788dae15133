# Progress conditions, after "Programming at the Edge of Synchrony" (OOPSLA 2020), figure 13.
experiment: progress
question: How many decisions a second does LastVoting make if rounds close on a quorum, on all, or only by their timeout?
protocol: LastVoting
n: [3, 4, 5, 6, 7, 8, 9]
delay: log-normal(median 120us, sigma 0.3)
close: [enough, all, timeout-only]
load: [sequential, window(20)]
timeout: 5ms
instances: 100
repetitions: 20
x: n
rules: plain
