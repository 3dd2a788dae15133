experiment: mixed-7
protocol: ChandraToueg
n: 7
delay: log-normal(median 5ms, sigma 0.5)
loss: 0.01
timeout: [20ms, 40ms]
instances: 500
repetitions: 200
rules: 0.8
warm-up: none
