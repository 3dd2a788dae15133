package dev.earshot.runtime.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.ClaimBrokenException;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.CheckedCuts;
import dev.earshot.runtime.monitor.CutWalker;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.InstanceWatch;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Sampler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every engine judges a told process with the state that it had. Each claim here holds in lock-step, where all four
 * processes have their outputs after one round. In the runs, p2 and p3 never hear p0, close no round, and are told.
 */
@NullMarked
class ToldWhileStoppedTest {
    private static final String CLAIM = "the claim";
    private static final List<Object> BIDS = List.of(5, 1, 2, 3);
    private static final PidSet EARLY = PidSet.of(Pid.of(0), Pid.of(1));
    private static final PidSet LATE = PidSet.of(Pid.of(2), Pid.of(3));
    private static final RoundPolicy POLICY = RoundPolicy.timeout(Duration.ofMillis(20));

    /** An output whose {@code equals} ignores who has issued it. */
    record Receipt(int price, Pid issuer) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Receipt receipt && receipt.price == price;
        }

        @Override
        public int hashCode() {
            return price;
        }
    }

    /** All wait for all, and put out the highest bid. */
    static final class Auction extends RoundProcess<Integer, Receipt> {
        final boolean signs;
        int own;
        int bid;
        boolean done;

        Auction(boolean signs) {
            this.signs = signs;
        }

        @Override
        protected void init(Integer input) {
            own = input;
            bid = input;
        }

        @Override
        protected Optional<Receipt> output() {
            return done ? Optional.of(new Receipt(bid, signs ? id() : Pid.of(0))) : Optional.empty();
        }

        boolean hasResult() {
            return output().isPresent();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Bid());
        }

        final class Bid extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(bid);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                bid = in.max();
                done = true;
            }
        }
    }

    /** @param toldToBreak so many told processes make the claim false; 0 if none do */
    record Row(String name, int toldToBreak, Specification<Auction> claim) {
        Protocol<Auction> protocol() {
            return auction(false, claim);
        }

        Optional<String> refuted() {
            return toldToBreak > 0 ? Optional.of(CLAIM) : Optional.empty();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Protocol<Auction> auction(boolean signs, Specification<Auction> claim) {
        return Protocol.of(() -> new Auction(signs), spec -> {
            spec.assume(PerRound.complete());
            spec.enforce("all are heard", (p, heard) -> heard == p.n());
            claim.specify(spec);
            spec.allowTelling();
        });
    }

    static Stream<Row> rows() {
        return Stream.of(
                new Row(
                        "a result means done",
                        1,
                        spec -> spec.property(CLAIM, g -> g.forAll(p -> p.hasResult() == p.done))),
                new Row(
                        "a result takes a round",
                        1,
                        spec -> spec.invariant(CLAIM, g -> g.forAll(p -> !p.hasResult() || p.phase() >= 1))),
                new Row(
                        "a result is held",
                        1,
                        spec -> spec.invariant(
                                CLAIM,
                                g -> g.forAll(
                                        p -> !p.hasResult() || p.output().get().price() == p.bid))),
                new Row(
                        "a result comes with an update",
                        1,
                        spec -> spec.step(
                                CLAIM,
                                (before, after) -> before.forAll(
                                        p -> p.hasResult() == after.at(p).hasResult() || after.at(p).done))),
                new Row(
                        "at most one has a result before it is done",
                        2,
                        spec -> spec.invariant(CLAIM, g -> g.count(p -> p.hasResult() && !p.done) <= 1)),
                new Row(
                        "fields alone",
                        0,
                        spec -> spec.invariant(CLAIM, g -> g.forAll(p -> g.forAll(q -> p.done == q.done)))),
                new Row(
                        "a result and a constant field",
                        0,
                        spec -> spec.property(
                                CLAIM,
                                g -> g.forAll(
                                        p -> !p.hasResult() || p.output().get().price() >= p.own))),
                new Row(
                        "a result and the fields of all",
                        0,
                        spec -> spec.invariant(CLAIM, g -> g.forAll(p -> !p.hasResult() || g.forAll(q -> q.done)))),
                new Row(
                        "a result and the fields of a partner",
                        0,
                        spec -> spec.invariant(
                                CLAIM,
                                g -> g.forAll(p -> p.position() != 2 || !p.hasResult() || g.at(Pid.of(3)).done))),
                new Row(
                        "a result stays",
                        0,
                        spec -> spec.step(
                                CLAIM,
                                (before, after) -> before.forAll(
                                        p -> !p.hasResult() || after.at(p).hasResult()))));
    }

    private static Faults lateCutOff() {
        return Faults.seeded(0).delay(Delay.of(Duration.ofMillis(1))).cut(new LinkSet(PidSet.of(Pid.of(0)), LATE));
    }

    private static Optional<BrokenRun> simulated(
            Protocol<Auction> protocol, Faults faults, Optional<CheckedCuts> study) {
        Simulation<Auction> simulation = new Simulation<>(protocol, 4, POLICY, faults, 0);
        Episode<Auction> episode = Episode.start(simulation, protocol, 1, BIDS, study);
        while (!episode.isOver() && simulation.advance(Duration.ofSeconds(60).toNanos())) {
            assertThat(episode.failure()).isEmpty();
        }
        episode.finish();
        LATE.forEach(p -> assertThat(episode.result(p.index()).orElseThrow().learnedFrom())
                .isNotNegative());
        return episode.broken();
    }

    /** The run as members record it for a later watch, where the late ones have got this value. */
    private static Optional<BrokenRun> recorded(
            Protocol<Auction> protocol, Receipt told, InstanceWatch<Auction> watch) {
        Recorder<Auction> recorder = new Recorder<>(protocol, BIDS);
        Lockstep<Auction> run = Lockstep.start(protocol, BIDS);
        PidSet.all(4).forEach(p -> recorder.started(p, run.now().at(p)));
        run.step(HeardOfSets.complete(4));
        for (Pid p : EARLY) {
            recorder.closed(p, 0, PidSet.all(4), Cause.ENOUGH, run.now().at(p));
            recorder.output(p, 0, run.output(p).orElseThrow());
            recorder.ended(p, End.ALL_DONE);
        }
        for (Pid p : LATE) {
            recorder.learned(p, told);
            recorder.ended(p, End.LEARNED);
        }
        recorder.replay(watch);
        watch.finish();
        return watch.broken();
    }

    private static List<InstanceWatch<Auction>> watches(Protocol<Auction> protocol) {
        return List.of(
                new CutWatch<>(protocol, BIDS, broken -> {}), new CutWalker<>(protocol, new CheckedCuts()).watch(BIDS));
    }

    private static void assertRefutes(Optional<String> expected, Protocol<Auction> protocol, Optional<Trace> trace) {
        assertThat(trace.flatMap(Trace::violation).map(Violation::claim)).isEqualTo(expected);
        trace.ifPresent(
                it -> assertThat(Trace.execute(protocol, it.schedule(), CLAIM).violation())
                        .as("the replay")
                        .map(Violation::claim)
                        .isEqualTo(expected));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void in_a_simulation_with_and_without_journals(Row row) {
        Protocol<Auction> protocol = row.protocol();

        for (Faults faults : List.of(lateCutOff(), lateCutOff().journals(Delay.of(Duration.ofMillis(1))))) {
            assertRefutes(
                    row.refuted(),
                    protocol,
                    simulated(protocol, faults, Optional.empty()).map(BrokenRun::trace));
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void in_a_study_and_again_on_the_cuts_that_it_knows(Row row) {
        Protocol<Auction> protocol = row.protocol();
        Optional<CheckedCuts> study = Optional.of(new CheckedCuts());

        for (int instance = 0; instance < 2; instance++) {
            assertRefutes(
                    row.refuted(),
                    protocol,
                    simulated(protocol, lateCutOff(), study).map(BrokenRun::trace));
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void in_the_records_of_members(Row row) {
        Protocol<Auction> protocol = row.protocol();

        for (InstanceWatch<Auction> watch : watches(protocol)) {
            assertRefutes(
                    row.refuted(),
                    protocol,
                    recorded(protocol, new Receipt(5, Pid.of(0)), watch).map(BrokenRun::trace));
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void in_a_sample_where_one_process_is_late(Row row) {
        Protocol<Auction> protocol = row.protocol();

        Optional<Trace> failure = Sampler.of(protocol, 4).runs(20).sample().failure();

        assertRefutes(row.refuted().filter(any -> row.toldToBreak() == 1), protocol, failure);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("rows")
    void in_a_watched_group(Row row) {
        Protocol<Auction> protocol = row.protocol();
        Optional<Trace> trace = Optional.empty();

        try (Group<Integer, Receipt> group = Group.of(4, protocol)
                .policy(POLICY)
                .faults(lateCutOff())
                .watched()
                .start()) {
            group.propose(List.of(5, 1, 2, 3)).toCompletableFuture().join();
        } catch (CompletionException e) {
            trace = Optional.of(((ClaimBrokenException) e.getCause()).run().trace());
        }

        assertRefutes(row.refuted(), protocol, trace);
    }

    @Test
    void of_several_equal_results_a_process_is_judged_with_the_one_that_it_got() {
        Protocol<Auction> protocol = auction(
                true,
                spec -> spec.property(
                        CLAIM,
                        g -> g.forAll(p -> p.position() < 2
                                || !p.hasResult()
                                || p.output().get().issuer().index() != 1)));

        for (int issuer = 0; issuer < 2; issuer++) {
            for (InstanceWatch<Auction> watch : watches(protocol)) {
                assertRefutes(
                        issuer == 1 ? Optional.of(CLAIM) : Optional.empty(),
                        protocol,
                        recorded(protocol, new Receipt(5, Pid.of(issuer)), watch)
                                .map(BrokenRun::trace));
            }
        }
    }

    @Test
    void a_forged_result_refutes_agreement() {
        Protocol<Auction> protocol = auction(false, spec -> {});

        for (InstanceWatch<Auction> watch : watches(protocol)) {
            assertThat(recorded(protocol, new Receipt(9, Pid.of(0)), watch))
                    .map(it -> it.violation().claim() + ": " + it.violation().falsePart())
                    .contains("told results agree: p2 took the result Receipt[price=9, issuer=p0], which no process"
                            + " has output");
        }
    }
}
