experiment: saturated
protocol: LastVoting
compute: [100ms, 1ms + p2 800ms]
load: rate(3/s)
duration: 25s
limit: 10m
end: majority
monitor: 10%
