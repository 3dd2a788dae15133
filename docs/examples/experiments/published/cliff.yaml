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

# A follower sends its estimate, and waits a round trip for the coordinator's proposal. A longer timeout gives a
# decision after four delays, and a shorter one loses every proposal. Latency in ms, by timeout ("never" is beyond the
# limit):
#
# |                        | 120 ms | 150 ms | 179 ms | 181 ms | 250 ms | 500 ms |
# |------------------------|--------|--------|--------|--------|--------|--------|
# | derived                | never  | never  | never  | 360    | 360    | 360    |
# | Earshot, plain         | never  | never  | never  | 360    | 360    | 360    |
# | Earshot, default rules | 1,920  | 2,370  | 2,689  | 360    | 360    | 360    |
#
# Under the default rules, a timeout that is too short seems to work: the instance waits ten timeouts, and then timed
# rounds decide.
#
# Not modelled: Raft itself, and varying delays, which turn the cliff into a slope.
