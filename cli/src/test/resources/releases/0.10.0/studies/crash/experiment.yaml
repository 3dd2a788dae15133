experiment: crash
protocol: LastVoting
delay: uniform(1ms, 9ms)
crash: p0@1s
timeout: [30ms, 200ms]
rules: default
warm-up: 500ms
duration: 4s
repetitions: 4
