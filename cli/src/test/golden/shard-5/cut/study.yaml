experiment: cut
protocol: LastVoting
delay: 100ms
timeout: [250ms, 1s]
instances: 20
limit: 3s
repetitions: 2
rules: plain
