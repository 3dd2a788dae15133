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

# Where rounds wait for their timeout, a timeout of (n + 3)Θ + 2Δ suffices after stabilisation (Drăgoi, Henzinger,
# Zufferey, "PSync", POPL 2016, lemma 2). Here Θ = 0 and Δ = 5 ms, so the bound is 10 ms. With uneven delays, only timed
# rounds keep this bound.
#
# Result: with 11 ms, every run of LastVoting decides within 9.2 timeouts after stabilisation, and from 15 ms on within
# 4.8. OneThirdRule needs at most 1.7. With 6 ms, LastVoting decides in no run, since its followers wait for a round
# trip, so the study exits with 2. OneThirdRule waits for only one delay, and decides within 3.5 timeouts.
