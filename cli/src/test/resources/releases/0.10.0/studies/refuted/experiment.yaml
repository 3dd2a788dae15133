experiment: refuted
protocol: FloodMin(f=1)
synchrony: acknowledged
timeout: 10ms
loss: [0, 0.4]
instances: 3
repetitions: 4
