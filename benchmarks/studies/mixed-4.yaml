experiment: mixed-4
protocol: OneThirdRule
n: 4
inputs: random
delay: exponential(1ms, mean 4ms)
loss: [0, 0.02, 0.1]
timeout: 25ms
instances: 1000
repetitions: 300
rules: 0.8
warm-up: none
