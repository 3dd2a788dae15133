experiment: paxos
protocol: Paxos
n: 9
delay: uniform(1ms, 9ms)
loss: 0.05
crash: p1@1s
timeout: 30ms
instances: 500
repetitions: 40
rules: 0.8
