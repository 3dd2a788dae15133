# p0 coordinates the first phase of every instance, so it matters which process is dead.
experiment: dead-process
question: What does a dead process cost a deployed group, before and after the others suspect it?
protocol: LastVoting
n: 5
delay: exponential(1ms, mean 4ms)
crash: [none, p0, p1, p2, p3, p4]
suspect-after: [never, 300ms]
instances: 100
warm-up: 500ms
random-numbers: shared
monitor: 1%
repetitions: 10
x: crash
rules: default

# Mean latency in ms:
#
# | dead process        | never suspected | suspected after 300 ms |
# |---------------------|-----------------|------------------------|
# | none                | 21              | 21                     |
# | p0                  | 149             | 22                     |
# | p1                  | 22              | 22                     |
# | p2                  | 22              | 22                     |
# | p3                  | 22              | 22                     |
# | p4                  | 22              | 22                     |
# | average of the five | 48              | 22                     |
#
# While p0 is dead, each instance waits out its phase, until the others suspect it or exclude it as a straggler. Any
# other dead process costs almost nothing. For the average, make the crash an axis with every process, as here.
