experiment: waiting
protocol: UniformVoting
delay: uniform(1ms, 9ms)
partition: p0 p1 | p2@3ms..20s
instances: 2
