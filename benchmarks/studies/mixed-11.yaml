experiment: mixed-11
protocol: ShortLastVoting
n: 11
delay: uniform(2ms, 12ms)
crash: p3@2s
timeout: 40ms
load: window(8)
instances: 1000
repetitions: 150
rules: 0.8
