package library;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.protocols.sequence.ConsensusCommit;
import dev.earshot.protocols.sequence.OneStepLastVoting;
import dev.earshot.protocols.sequence.OneStepPaxos;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.MessageLoss;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import sequences.Auction;

/** Simulates sequences, synchronisers, policies and delays. It returns a line for each result, and no times. */
public final class Pacing implements Callable<List<String>> {
    private static final Duration MS = Duration.ofMillis(1);
    private static final RoundPolicy PATIENT = RoundPolicy.timeout(Duration.ofSeconds(1));
    private static final Set<String> CALLED = new TreeSet<>();

    private final List<String> lines = new ArrayList<>();

    /** Signals each round, and keeps it open a little longer than needed. */
    public record Linger(Duration extra) implements Synchroniser {
        @Override
        public Pacer forInstance(Progress progress) {
            return new Pacer() {
                int asked = -1;
                int waited = -1;

                @Override
                public void opened() {
                    CALLED.add("opened");
                    progress.signalAll(progress.round());
                }

                @Override
                public void signalled(Pid from, long value) {
                    CALLED.add(from.equals(progress.self()) ? "signalled by itself" : "signalled");
                }

                @Override
                public boolean closes() {
                    if (asked < progress.round() && (progress.hasEnough() || progress.highest() > progress.round())) {
                        asked = progress.round();
                        progress.wakeAfter(extra.toNanos());
                    }
                    return waited == progress.round() || progress.hasTimedOut();
                }

                @Override
                public void woken() {
                    CALLED.add("woken");
                    waited = asked;
                }
            };
        }
    }

    /** Draws each timeout from the process's generator. */
    public record Jitter(Duration least) implements TimeoutPolicy {
        @Override
        public Timeouts forProcess(int n, int roundsPerPhase) {
            return (kind, expired) -> least.toNanos();
        }

        @Override
        public Timeouts forProcess(Context process, int roundsPerPhase) {
            return (kind, expired) -> process.uniform(least.toNanos(), 2 * least.toNanos());
        }
    }

    /** Grows with the distance between the indices of sender and receiver. */
    public record Distance(Duration step, Context link) implements Delay {
        @Override
        public long nanos(RandomGenerator random) {
            return step.toNanos() * (1 + Math.abs(link.process().index() - link.receiver().index()));
        }
    }

    /** Loses one message in so many. */
    public record OneIn(int many) implements MessageLoss {
        @Override
        public boolean isLost(RandomGenerator random) {
            return random.nextInt(many) == 0;
        }
    }

    @Override
    public List<String> call() {
        List<Integer> same = List.of(5, 5, 5, 5);
        Delay fixed = Delay.of(MS);
        run("auction", Protocol.of(Auction::new), PATIENT, fixed, List.of(3, 9, 9, 9));
        run("one step", Protocol.of(() -> new OneStepLastVoting<Integer>(1)), PATIENT, fixed, same);
        run("one step, Paxos", Protocol.of(() -> new OneStepPaxos<Integer>(1)), PATIENT, fixed, same);
        run("commit", Protocol.of(ConsensusCommit::new), PATIENT, fixed, List.of(true, true, true, true));
        run("abort", Protocol.of(ConsensusCommit::new), PATIENT, fixed, List.of(true, false, true, true));
        run("gossip", Protocol.of(Gossip::new), PATIENT, fixed, List.of(1, 2, 4, 8));

        Protocol<LastVoting<Integer>> voting = Protocol.of(LastVoting<Integer>::new);
        Delay normal = Delay.normal(MS.multipliedBy(5), MS);
        run("broadcast", voting, PATIENT.withSynchroniser(process -> Synchroniser.broadcast()), normal, same);
        run("relayed", voting, PATIENT.withSynchroniser(process -> Synchroniser.relayed()), normal, same);
        run("linger", voting, PATIENT.withSynchroniser(process -> new Linger(MS)), normal, same);
        lines.add("called " + CALLED);
        run("swift", voting, PATIENT.withCatchUp(CatchUp.swift()), Delay.correlated(MS.multipliedBy(5), MS, 0.9), same);
        Delay distance = Delay.perLink(link -> new Distance(MS, link));
        Duration least = MS.multipliedBy(50);
        Duration most = MS.multipliedBy(90);
        run("jitter", voting, RoundPolicy.of(new Jitter(least)), distance, same);
        run("random", voting, RoundPolicy.of(TimeoutPolicy.random(least, most)), distance, same);
        run("growing", voting, RoundPolicy.of(TimeoutPolicy.random(least, most, 2, Duration.ofSeconds(1))), distance, same);
        return lines;
    }

    private <P extends RoundProcess<?, ?>> void run(
            String name, Protocol<P> protocol, RoundPolicy policy, Delay delay, List<?> inputs) {
        Simulation<P> simulation = new Simulation<>(protocol, 4, policy, Faults.seeded(1).delay(delay), 0);
        Episode<P> episode = Episode.start(simulation, protocol, 1, inputs);
        while (!episode.isOver() && simulation.advance(Duration.ofMinutes(1).toNanos())) {}
        episode.finish();
        List<Object> results = new ArrayList<>();
        for (int p = 0; p < 4; p++) {
            results.add(episode.result(p).orElseThrow().value());
        }
        lines.add(name + " " + results);
    }
}
