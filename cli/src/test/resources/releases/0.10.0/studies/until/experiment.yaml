experiment: until
protocol: OneThirdRule
n: 4
delay: uniform(1ms, 9ms)
loss: [0, 0.2]
until: mean within 15%
repetitions: 45
