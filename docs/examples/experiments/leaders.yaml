experiment: leaders
question: What does a crashed leader cost if the leader is fixed, rotates, or lasts?
protocol: LastVoting
n: 5
delay: 5ms
crash: p0
first-coordinator: [p0, next, last]
timeout: [50ms, 100ms, 200ms, 400ms]
rules: plain
warm-up: none
instances: 100
repetitions: 2
y-label: mean latency of 100 instances in ms
legend:
  - first-coordinator=p0 as fixed leader
  - first-coordinator=next as rotating leader
  - first-coordinator=last as lasting leader
