# p0 coordinates the first phase of each instance, and is 300 ms away from the others.
experiment: sick-member
protocol: LastVoting
n: 3
delay: 2ms + p0 <-> all 300ms
load: rate(20/s)
end: majority
rules: [default, default - sideline]
duration: 20s
warm-up: 5s
repetitions: 3
