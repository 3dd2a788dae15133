# The same delays in virtual time and in real time on Akka.
experiment: akka
question: Does the simulation say what Akka does?
protocol: [LastVoting, OneThirdRule]
n: [3, 5]
delay: [5ms, 10ms, 20ms, 50ms, "uniform(5ms, 15ms)"]
timeout: 500ms
instances: 2
engine: simulated
repetitions: 100
x: delay
rules: default
warm-up: none

# Run this file with and without --set engine=akka, and compare the two folders with --ignore engine.
# benchmarks/README.md has measurements.
