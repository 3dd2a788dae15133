# The U-shape: too short a timeout wastes rounds, too long a one waits for whoever has crashed.
experiment: timeouts
question: Which timeout lets LastVoting decide soonest where messages are lost and the first coordinator is down?
protocol: LastVoting
n: 5
delay: exponential(1ms, mean 4ms)
loss: [0, 0.05, 0.2]
crash: [none, p0]
timeout: [2ms, 5ms, 10ms, 20ms, 50ms, 100ms, 200ms]
repetitions: 100
limit: 3s
rules: plain
