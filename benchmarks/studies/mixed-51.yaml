experiment: mixed-51
protocol: LastVoting
n: 51
delay: uniform(1ms, 9ms)
loss: 0.001
timeout: 50ms
instances: 200
repetitions: 80
rules: 0.8
