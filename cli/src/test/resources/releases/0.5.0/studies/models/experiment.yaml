experiment: models
protocol: LastVoting
delay: class:library.Pacing$Distance(2ms)
loss: class:library.Pacing$OneIn(10)
timeout: class:library.Pacing$Jitter(20ms)
synchroniser: [relayed, class:library.Pacing$Linger(1ms)]
random-numbers: shared
warm-up: 1
instances: 4
