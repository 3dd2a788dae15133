# Raft's timing requirement (Ongaro, 2014): a timeout must exceed the round trip, which is 180 ms here.
# Plain rounds show the cliff, and the default rules show what timed rounds make of it. Pass --undecided 100%.
experiment: cliff
question: What happens when the timeout falls below the round trip?
protocol: LastVoting
n: 5
delay: 90ms
timeout: [120ms, 150ms, 179ms, 181ms, 250ms, 500ms]
rules: [plain, default]
limit: 20s
repetitions: 1
warm-up: none
