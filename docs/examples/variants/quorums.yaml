experiment: quorums
question: Which quorums and which timeout let FlexibleVoting decide soonest among five?
protocol:
  - FlexibleVoting(q1=3, q2=3)
  - FlexibleVoting(q1=4, q2=2)
  - FlexibleVoting(q1=5, q2=1)
n: 5
delay: exponential(1ms, mean 4ms)
loss: [0, 0.1]
timeout: [20ms, 80ms]
repetitions: 200
rules: plain
