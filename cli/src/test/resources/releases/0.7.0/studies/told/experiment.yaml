experiment: told
protocol: [LastVoting, library.Signed]
delay: uniform(1ms, 9ms)
loss: 0.2
rules: ["0.7", "0.7 - fallback"]
instances: 5
