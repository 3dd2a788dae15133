experiment: small
protocol: LastVoting
n: 5
delay: uniform(1ms, 9ms)
instances: 100
repetitions: 20
rules: 0.8
