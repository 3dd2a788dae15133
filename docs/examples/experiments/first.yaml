experiment: first
question: Which timeout lets LastVoting decide soonest if a tenth of the messages is lost?
protocol: LastVoting
n: 3
delay: uniform(1ms, 9ms)
loss: 0.1
timeout: [10ms, 20ms, 40ms, 80ms]
repetitions: 60
rules: plain
