experiment: lossy
protocol: LastVoting
loss: 0.2
instances: 5
