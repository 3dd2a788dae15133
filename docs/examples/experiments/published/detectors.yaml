# After Chen, Toueg and Aguilera, "On the quality of service of failure detectors", 2002, and Hayashibara, Défago, Yared
# and Katayama, "The φ accrual failure detector", 2004. p0 watches p1.
experiment: detectors
question: Which failure detector makes the fewest mistakes for a given detection time?
protocol: Heartbeat.java
n: 2
delay: exponential(0ms, mean 20ms)
loss: [0, 0.01]
timeout:
  - 20ms
  - 40ms
  - 60ms
  - 80ms
  - 100ms
  - 140ms
  - chen(window 1000, margin {5ms, 20ms, 40ms, 60ms, 80ms, 120ms}, most 1s)
  - phi(threshold {0.5, 1, 2, 3, 5, 8}, window 1000, deviation 1ms, most 1s)
  - jacobson(deviations {1, 2, 4, 6, 8}, slack 1ms, most 1s)
load: every(1s)
# Only a timeout ends the wait, and a process that has decided sends nothing more.
catch-up: never
rules: plain + quiet
instances: 2000
warm-up: 200
repetitions: 5
goal: measure:mistakes per heartbeat
plot-x: measure:timeout-ms

# Each instance is a heartbeat, and the mean timeout stands for the detection time. Without loss, a fixed timeout t errs
# with probability e^(-t/20 ms). Chen's estimator and the φ detector lie on that curve, since the delays are
# independent. Jacobson's errs more often at the same mean timeout.
#
# Not modelled: correlated delays, and a crash.
