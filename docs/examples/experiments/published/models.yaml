# After Keidar and Shraer, "How to choose a timing model?", 2007.
experiment: models
question: Which timing model and which timeout give the good rounds soonest?
protocol: TimingModels.java
good-rounds: [synchrony, leader]
n: 5
delay: log-normal(median 50ms, sigma 0.6)
timeout: [130ms, 160ms, 200ms, 250ms, 300ms, 400ms]
close: timeout-only
catch-up: never
rules: plain
repetitions: 60
goal: measure:good-rounds-ms
y-label: time until three good rounds in ms
legend:
  - good-rounds=synchrony as eventual synchrony
  - good-rounds=leader as leader and majority

# If a round is good with probability g, three good rounds in a row take (1 - g^3) / ((1 - g) g^3) timeouts.
#
# Not modelled: the paper's algorithms, and delays that differ between links.
