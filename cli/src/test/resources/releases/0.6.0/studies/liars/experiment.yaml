experiment: liars
protocol: PbftViewChange
n: 4
delay: uniform(1ms, 9ms)
loss: 0.1
adversary: liars(p0)
limit: 20s
