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
