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

# The k rounds whose timeouts are below the delay D are wasted. That takes 10 k(k + 1)/2 ms with a step, and 10 (2^k -
# 1) ms with doubling. The next round decides after D, or after its timeout if rounds are waiting for that. These sums
# are derived here, and not taken from the papers. The latencies, in ms, equal them exactly:
#
# | D      | step   | doubling | waiting, step | waiting, doubling |
# |--------|--------|----------|---------------|-------------------|
# | 25 ms  | 55     | 55       | 60            | 70                |
# | 85 ms  | 445    | 235      | 450           | 310               |
# | 325 ms | 5,605  | 955      | 5,610         | 1,270             |
# | 995 ms | 50,495 | 2,265    | 50,500        | 2,550             |
#
# A step costs time quadratic in D, and doubling costs less than 3D. Doubling can overshoot by a factor of two, which
# matters only where a round waits for its timeout.
#
# Not modelled: the algorithms of the two papers, faulty leaders, loss and varying delays.
