experiment: synchronous
protocol: FloodMin
n: 4
synchrony: acknowledged
delay: uniform(1ms, 9ms)
crash: [none, p0]
instances: 3
