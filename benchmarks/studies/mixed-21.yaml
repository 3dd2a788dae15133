experiment: mixed-21
protocol: UniformVoting
n: 21
delay: normal(mean 5ms, deviation 1ms)
loss: 0.005
crash: p20@500ms
timeout: 20ms
instances: 200
repetitions: 100
rules: 0.8
