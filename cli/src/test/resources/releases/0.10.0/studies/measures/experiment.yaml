experiment: measures
protocol: Heartbeat.java
n: 2
delay: exponential(0ms, mean 20ms)
timeout: [20ms, 80ms]
load: every(1s)
catch-up: never
rules: plain + quiet
instances: 40
warm-up: 5
repetitions: 4
goal: measure:mistakes per heartbeat
