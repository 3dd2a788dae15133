experiment: million
protocol: LastVoting
n: 5
delay: uniform(1ms, 9ms)
instances: 1000
repetitions: 1000
rules: 0.8
