# Before 300 ms, 70 % of the messages are lost and the rest are slow; from then on each takes exactly 5 ms.
experiment: stabilisation
question: How long after stabilisation does it take to decide?
protocol: [LastVoting, OneThirdRule]
n: [3, 5, 7]
delay: exponential(1ms, mean 100ms)
loss: 0.7
change-at: 300ms
later-delay: 5ms
later-loss: 0
timeout: [6ms, 11ms, 15ms, 20ms, 40ms, 80ms]
limit: 2s
repetitions: 100
x: timeout
rules: plain
