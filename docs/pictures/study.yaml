# The source of study.svg. Too short a timeout wastes rounds, and too long a one waits for the dead coordinator.
experiment: timeout-and-loss
question: Which timeout lets LastVoting decide soonest if the first coordinator is down?
protocol: LastVoting
n: 5
delay: exponential(1ms, mean 4ms)
loss: [0, 0.1, 0.2]
crash: p0
timeout: [8ms, 10ms, 14ms, 20ms, 30ms, 50ms, 100ms]
repetitions: 100
rules: plain
