experiment: own
protocol: LastVoting
sources: [Growing.java]
delay: measured(delays.csv, ms)
loss: 0.1
timeout: ["class:Growing(20ms)", "backoff(20ms, factor {2, 3}, cap 1s)"]
rules: default
warm-up: 1
instances: 3
rows: instances
repetitions: 2
