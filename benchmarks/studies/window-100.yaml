experiment: window-100
protocol: LastVoting
n: 5
delay: uniform(1ms, 9ms)
load: window(100)
instances: 10000
repetitions: 1
rules: 0.8
