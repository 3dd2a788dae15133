experiment: warm-up
protocol: LastVoting
# the runs on the faster network finish within the warm-up
delay: [1ms, "uniform(5ms, 25ms)"]
load: [sequential, window(2)]
instances: 10
warm-up: 100ms
