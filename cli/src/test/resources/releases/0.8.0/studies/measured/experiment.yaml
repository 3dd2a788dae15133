experiment: measured
protocol: LastVoting
delay:
  - measured(delays/buckets.csv, s, cumulative)
  - measured(delays/scrape.txt, cumulative)
  - measured(delays/rising.csv, weights count)
  - trace(delays/probes.csv, round trip)
  - matrix(delays/places.csv, ms, round trip)
instances: 3
