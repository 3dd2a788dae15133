experiment: overload
protocol: LastVoting
compute: 1ms
load: rate(50/s) + rate(600/s)@200ms..500ms
duration: 1s
