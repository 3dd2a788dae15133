# Progress conditions, after "Programming at the Edge of Synchrony" (OOPSLA 2020), figure 13.
experiment: progress
question: How many decisions a second does LastVoting make if rounds close on a quorum, on all, or only by their timeout?
protocol: LastVoting
n: [3, 4, 5, 6, 7, 8, 9]
delay: log-normal(median 120us, sigma 0.3)
close: [enough, all, timeout-only]
load: [sequential, window(20)]
timeout: 5ms
instances: 100
repetitions: 20
x: n
rules: plain

# Decisions per second with n = 3:
#
# | closing rule                                 | window of 20 | serial |
# |----------------------------------------------|--------------|--------|
# | published, quorum                            | 18,300       | 2,120  |
# | published, timeout-only                      | 4,960        | 169    |
# | ours, `enough` (a quorum or the coordinator) | 38,503       | 2,124  |
# | ours, `all`                                  | 31,506       | 1,735  |
# | ours, `timeout-only`, 5 ms                   | 1,000        | 50     |
#
# The median delay was calibrated to the published serial figure, so that match is not evidence. As in the paper,
# quorums beat timeouts by an order of magnitude, and waiting for all costs more as n grows: 18 % at n = 3, and nearly a
# quarter at n = 9. Unlike there, throughput grows almost in proportion to the window and barely falls with n, because
# simulated instances share neither processors nor links.
