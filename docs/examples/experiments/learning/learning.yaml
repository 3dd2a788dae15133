experiment: learning
question: Does a timeout that learns shorten the longest gap, on a satellite link and with a crash?
protocol: LastVoting
sources: Learner.java
delay: trace(link.csv, ms, time time_s, start random)
crash: [none, p0@5s]
timeout:
  - 60ms
  - 500ms
  - jacobson(4, 1ms, 2s)
  - class:Learner(margin {1.5, 3})
duration: 10s
warm-up: 1s
limit: 5s
goal: gap
rules: plain
random-numbers: shared
monitor: 1%
repetitions: 30
