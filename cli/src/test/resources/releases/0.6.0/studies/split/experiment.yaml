experiment: split
protocol: OneThirdRule
n: 5
delay: 1ms + p0 p1 <-> p2 p3 30ms
limit: 2s
