experiment: interrupted
protocol: LastVoting
loss: 0.2
instances: 200
