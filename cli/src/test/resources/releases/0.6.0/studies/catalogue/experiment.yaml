experiment: catalogue
protocol: [OneStepLastVoting(f=1), OneStepPaxos(f=1), ConsensusCommit, Paxos, ChandraToueg, BenOr, TwoPhaseCommit]
n: 4
delay: uniform(1ms, 9ms)
loss: 0.1
