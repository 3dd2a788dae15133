experiment: outage
protocol: LastVoting
n: 5
compute: 1ms
load: rate(100/s) + rate(0/s)@1800ms..1900ms
partition: p0 p1 | p2 p3 | p4@200ms..1200ms
crash: restarts(p4, up 800ms, down 200ms)
duration: 2s
end: majority
monitor: 10%
