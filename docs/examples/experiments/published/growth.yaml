# A timeout that grows by a step (Dwork, Lynch, Stockmeyer, 1988) against one that doubles (Castro, Liskov, 1999).
# With equal inputs, the first round whose timeout exceeds the delay decides. Nothing is random, so one run is enough.
experiment: growth
question: How long does it take to find an unknown delay, if the timeout grows by a step or doubles?
protocol: OneThirdRule
n: 4
inputs: equal
delay: [25ms, 85ms, 325ms, 995ms]
timeout: ["linear(10ms, step 10ms, cap 10s)", "backoff(10ms, factor 2, cap 10s)"]
close: [enough, timeout-only]
rules: plain
repetitions: 1
x: delay
