experiment: outage
protocol: LastVoting
delay: uniform(5ms, 25ms)
timeout: [20ms, "elastic(100ms, factor 2, cap 2s)"]
compute: 1ms
load: rate(15/s)
partition: p0 | p1 | p2@500ms..3s
duration: 4s
monitor: 10%
