experiment: outage
protocol: LastVoting
delay: 115ms
partition: p0 | p1 | p2@0s..46s
timeout: ["backoff(185ms, factor 2, cap 10min)", "backoff(236ms, factor 2, cap 10min)"]
warm-up: 1
instances: 10
goal: gap
repetitions: 2
rules: plain
