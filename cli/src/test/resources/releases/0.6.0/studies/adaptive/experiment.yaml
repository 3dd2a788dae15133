experiment: adaptive
protocol: LastVoting
delay: uniform(1ms, 9ms)
timeout: adaptive(1ms, 1s)
crash: p0
instances: 20
