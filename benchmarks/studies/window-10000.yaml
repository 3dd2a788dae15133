experiment: window-10000
protocol: LastVoting
n: 5
delay: uniform(1ms, 9ms)
load: window(10000)
instances: 10000
repetitions: 1
rules: 0.8
