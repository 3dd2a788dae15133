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

# Median latency in ms, by timeout. "Never" is beyond the limit, so pass --undecided 100%.
#
# | loss, crash   | 2 ms  | 5 ms  | 10 ms | 20 ms | 50 ms | 100 ms | 200 ms |
# |---------------|-------|-------|-------|-------|-------|--------|--------|
# | none          | never | 795   | 35    | 22    | 21    | 20     | 20     |
# | p0 down       | never | never | 85    | 66    | 121   | 221    | 420    |
# | 20 %, p0 down | never | never | 332   | 149   | 205   | 359    | 673    |
#
# Without faults, a long timeout costs nothing. With faults, each of them costs a timeout. The optimum is about twice
# the mean round trip of 10 ms. The default rules would hide the left side of the valley.
