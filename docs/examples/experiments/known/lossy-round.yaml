# With equal inputs, a process decides in the first round if it hears two of the three others.
experiment: lossy-round
question: How often do all of four processes hear a quorum in one round?
protocol: OneThirdRule
n: 4
inputs: equal
delay: 5ms
loss: [0.1, 0.2]
limit: 7ms
repetitions: 5000
rules: plain
warm-up: none

# Known value: (3q^2 - 2q^3)^4, if a message arrives with probability q. Pass --undecided 100%.
