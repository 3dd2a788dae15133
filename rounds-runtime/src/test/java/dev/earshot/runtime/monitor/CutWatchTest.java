package dev.earshot.runtime.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.EffectList;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.Event;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.core.SenderStatus;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyCounting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CutWatchTest {
    private static final Pid P0 = Pid.of(0);
    private static final Pid P1 = Pid.of(1);
    private static final Pid P2 = Pid.of(2);

    private final List<BrokenRun> broken = new ArrayList<>();

    private CutWatch<ToyOneThirdRule<Integer>> oneThird(int threshold) {
        return new CutWatch<>(
                Protocol.of(() -> new ToyOneThirdRule<Integer>(threshold, threshold)), List.of(1, 1, 0), broken::add);
    }

    @Test
    void a_cut_is_looked_at_when_every_process_has_reached_its_round() {
        CutWatch<ToyOneThirdRule<Integer>> watch = oneThird(4);

        watch.closed(P0, 0, PidSet.all(3), Cause.ENOUGH, null);
        watch.closed(P0, 1, PidSet.all(3), Cause.ENOUGH, null);
        watch.closed(P1, 0, PidSet.all(3), Cause.ENOUGH, null);
        assertThat(watch.round()).isZero();
        watch.closed(P2, 0, PidSet.empty(), Cause.TIMEOUT, null);

        assertThat(watch.round()).isEqualTo(1);
    }

    @Test
    void a_process_that_stopped_is_not_waited_for() {
        CutWatch<ToyOneThirdRule<Integer>> watch = oneThird(4);
        watch.closed(P0, 0, PidSet.all(3), Cause.ENOUGH, null);
        watch.closed(P1, 0, PidSet.all(3), Cause.ENOUGH, null);

        watch.ended(P2, End.STOPPED);

        assertThat(watch.round()).isEqualTo(1);
    }

    @Test
    void when_all_have_stopped_every_cut_has_been_looked_at() {
        CutWatch<ToyOneThirdRule<Integer>> watch = oneThird(4);
        watch.started(P0, null);
        watch.closed(P0, 0, PidSet.of(P0), Cause.TIMEOUT, null);
        watch.closed(P0, 1, PidSet.of(P0), Cause.TIMEOUT, null);
        watch.closed(P1, 0, PidSet.of(P1), Cause.TIMEOUT, null);
        assertThat(watch.looked().cuts()).isEqualTo(1);

        watch.finish();

        assertThat(watch.round()).isEqualTo(2);
        assertThat(watch.looked().cuts()).isEqualTo(3);
        watch.closed(P0, 2, PidSet.of(P0), Cause.TIMEOUT, null);
        assertThat(watch.looked().cuts()).as("after its end").isEqualTo(3);
    }

    /** Starts with the outcome of a coin. */
    static class Tossing extends DecidingProcess<Integer, Boolean> {
        boolean heads;

        @Override
        protected void init(Integer input) {
            heads = coin();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Keep());
        }

        final class Keep extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(heads);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                decide(heads);
            }
        }
    }

    private final Protocol<Tossing> tossing =
            Protocol.of(Tossing::new, (Spec<Tossing> spec) -> spec.property("agreement", Consensus.agreement()));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_initial_cut_waits_for_the_coins_that_a_late_process_tosses_in_init(boolean late) {
        CutWatch<Tossing> watch = new CutWatch<>(tossing, List.of(0, 0), broken::add);
        watch.tossed(P0, ProcessHost.Coins.INIT, true);
        watch.started(P0, null);
        watch.closed(P0, 0, PidSet.of(P0), Cause.TIMEOUT, null);
        assertThat(watch.looked().cuts()).isZero();

        watch.tossed(P1, ProcessHost.Coins.INIT, late);
        watch.started(P1, null);
        watch.closed(P1, 0, PidSet.of(P1), Cause.TIMEOUT, null);

        assertThat(watch.looked().cuts()).isEqualTo(2);
        assertThat(watch.broken().map(run -> run.violation().claim()))
                .isEqualTo(late ? Optional.empty() : Optional.of("agreement"));
    }

    @Test
    void the_coins_of_a_process_that_never_starts_are_not_waited_for() {
        CutWatch<Tossing> watch = new CutWatch<>(tossing, List.of(0, 0), broken::add);
        watch.tossed(P0, ProcessHost.Coins.INIT, false);
        watch.started(P0, null);
        watch.closed(P0, 0, PidSet.of(P0), Cause.TIMEOUT, null);

        watch.ended(P1, End.DOWN);

        assertThat(watch.looked().cuts()).isEqualTo(2);
    }

    @Test
    void of_a_process_that_starts_again_only_the_last_coins_are_recorded() {
        Recorder<Tossing> recorder = new Recorder<>(tossing, List.of(0));
        for (boolean outcome : List.of(true, false)) {
            recorder.tossed(P0, ProcessHost.Coins.INIT, outcome);
            recorder.tossed(P0, ProcessHost.Coins.INIT, true);
            recorder.started(P0, new Tossing());
        }

        assertThat(recorder.record().coins())
                .extracting(RecordedCoins.Toss::outcome)
                .containsExactly(false, true);
    }

    @Test
    void where_nobody_starts_nothing_is_looked_at() {
        CutWatch<ToyOneThirdRule<Integer>> watch = oneThird(4);
        for (Pid p : List.of(P0, P1, P2)) {
            watch.ended(p, End.DOWN);
        }

        assertThat(watch.looked().cuts()).isZero();
        assertThat(watch.looked().held().values()).isNotEmpty().containsOnly(0L);
        Looked once = new Looked(1, 0, 1, Map.of("a", 0L));
        assertThat(once.plus(Looked.at(3, Map.of("a", 2L)))).isEqualTo(new Looked(2, 3, 1, Map.of("a", 2L)));
    }

    @Test
    void a_claim_that_throws_ends_the_watch_and_is_told_to_whoever_asks() {
        CutWatch<Throwing> watch = new CutWatch<>(Protocol.of(Throwing::new), List.of(1, 2), broken::add);
        watch.started(P0, null);
        watch.closed(P0, 0, PidSet.empty(), Cause.TIMEOUT, null);
        watch.closed(P1, 0, PidSet.empty(), Cause.TIMEOUT, null);

        assertThat(watch.thrown())
                .hasValueSatisfying(thrown -> assertThat(thrown.getMessage())
                        .matches("claim \"no recursion\" at Throwing.java:[0-9]+ threw StackOverflowError at the start"
                                + " of round 2: null"));
        assertThatThrownBy(watch::broken).isInstanceOf(ProtocolException.class);
        assertThat(broken).isEmpty();
    }

    @Test
    void a_condition_or_assumption_that_throws_is_named() {
        StateClaim<ToyOneThirdRule<Integer>> throwing = g -> {
            throw new IllegalStateException("odd");
        };
        Specification<ToyOneThirdRule<Integer>> condition = spec ->
                spec.termination("all decide").when("it is odd", throwing).then("all have", g -> true);
        Specification<ToyOneThirdRule<Integer>> assumption = spec -> spec.assume("it is odd", throwing);
        for (Specification<ToyOneThirdRule<Integer>> odd : List.of(condition, assumption)) {
            CutWatch<ToyOneThirdRule<Integer>> watch =
                    CutWatch.asking(Protocol.of(() -> new ToyOneThirdRule<Integer>(4, 4), odd), List.of(1));
            watch.closed(P0, 0, PidSet.of(P0), Cause.ENOUGH, null);

            assertThatThrownBy(watch::facts)
                    .isInstanceOf(ProtocolException.class)
                    .hasMessageMatching(
                            "claim \"it is odd\" at CutWatchTest.java:[0-9]+ threw IllegalStateException at the"
                                    + " start of round 1: odd");
        }
    }

    @Test
    void code_that_would_throw_in_a_round_that_a_stopped_process_never_did_ends_neither_the_run_nor_the_watch() {
        Protocol<Throwing> protocol = Protocol.of(Throwing::new, spec -> spec.property("short", g -> g.round() < 2));
        CutWatch<Throwing> watch = new CutWatch<>(protocol, List.of(1, 7), broken::add);
        watch.started(P0, null);
        watch.ended(P1, End.CRASHED);

        watch.closed(P0, 0, PidSet.empty(), Cause.TIMEOUT, null);
        assertThat(watch.broken()).isEmpty();
        watch.closed(P0, 1, PidSet.empty(), Cause.TIMEOUT, null);

        assertThat(broken).extracting(run -> run.violation().claim()).containsExactly("short");
    }

    @Test
    void a_round_in_which_the_code_of_a_process_threw_in_the_run_too_is_not_told_again() {
        CutWatch<Throwing> watch = new CutWatch<>(Protocol.of(Throwing::new), List.of(1, 7), broken::add);
        Recorder<Throwing> recorder = new Recorder<>(Protocol.of(Throwing::new), List.of(1, 7));
        EffectList machine = EffectList.at(
                ProcessContext.of(Protocol.of(Throwing::new), 2, P1, RoundPolicy.timeout(Duration.ofMillis(1))),
                RunObserver.both(recorder, watch));
        machine.on(new Event.Started(0, 7, 0));
        machine.on(new Event.Received(1, P0.index(), 0, SenderStatus.WORKING, 1));

        watch.closed(P0, 0, PidSet.of(P0), Cause.TIMEOUT, null);

        assertThat(broken).isEmpty();
        assertThat(watch.looked().cuts()).isEqualTo(1);
        assertThat(recorder.record().processes().get(1).failedOn()).contains(PidSet.of(P0, P1));
        assertThat(Trace.execute(Protocol.of(Throwing::new), recorder.record().toSchedule())
                        .violation()
                        .orElseThrow()
                        .falsePart())
                .isEqualTo("Throwing.Step.update of p1 in round 1 threw IllegalStateException: seven");
        assertThat(Conformance.difference(Protocol.of(Throwing::new), recorder.record()))
                .isEmpty();
    }

    @Test
    void the_first_false_claim_is_told_once_with_a_schedule_that_leads_there() {
        CutWatch<ToyOneThirdRule<Integer>> watch = oneThird(3);
        watch.closed(P0, 0, PidSet.of(P0, P2), Cause.ENOUGH, null);
        watch.closed(P2, 0, PidSet.empty(), Cause.TIMEOUT, null);
        assertThat(broken).isEmpty();

        watch.closed(P1, 0, PidSet.of(P0, P1), Cause.ENOUGH, null);
        watch.closed(P1, 1, PidSet.empty(), Cause.TIMEOUT, null);
        watch.closed(P0, 1, PidSet.of(P0, P2), Cause.ENOUGH, null);
        watch.closed(P2, 1, PidSet.empty(), Cause.TIMEOUT, null);

        assertThat(broken).hasSize(1);
        BrokenRun run = broken.get(0);
        assertThat(watch.broken()).contains(run);
        assertThat(run.violation().claim()).isEqualTo("a decision has two thirds behind it");
        assertThat(run.report())
                .matches(
                        "(?s)\"a decision has two thirds behind it\" ToyOneThirdRule.java:\\d+ is false after 1 round: .*")
                .endsWith("""
                          round |  p0               |  p1                                   |  p2
                          init  |  x=1              |  x=1                                  |  x=0
                            1   |  heard {0,2}  x=0 |  heard {0,1}  decided=true decision=1 |  heard {}
                        """);
        Trace replayed = Trace.execute(
                Protocol.of(() -> new ToyOneThirdRule<Integer>(3, 3)),
                run.trace().schedule());
        assertThat(replayed.violation()).contains(run.violation());
    }

    /** What a watch says of one process of such code that runs to its end. */
    private CutWatch<ToyCounting> counting(ToyCounting.Place place) {
        return counting(() -> new ToyCounting(place));
    }

    private CutWatch<ToyCounting> counting(Supplier<ToyCounting> maker) {
        ToyCounting.restart();
        Protocol<ToyCounting> protocol = Protocol.of(maker);
        CutWatch<ToyCounting> watch = new CutWatch<>(protocol, List.of(7), broken::add);
        EffectList.at(ProcessContext.of(protocol, 1, P0, RoundPolicy.timeout(Duration.ofMillis(1))), watch)
                .on(new Event.Started(0, 7, 0));
        watch.finish();
        return watch;
    }

    private static String indeterminate(String difference) {
        return "the code is not a function of its state: " + difference + ", with the same inputs, messages and coins;"
                + " use only the process's state, its messages and coin(), and no clock, random numbers or"
                + " shared objects";
    }

    @Test
    void what_ran_is_compared_with_what_is_computed() {
        Map<ToyCounting.Place, String> differences = Map.of(
                ToyCounting.Place.INIT,
                "after 0 rounds x of p0 is 9 in the run, and 8 when it is executed again",
                ToyCounting.Place.SEND,
                "after 1 round x of p0 is 8 in the run, and 9 when it is executed again",
                ToyCounting.Place.UPDATE,
                "after 1 round x of p0 is 8 in the run, and 9 when it is executed again",
                ToyCounting.Place.OUTPUT,
                "after 1 round p0 output 9 in the run, but outputs 10 when it is executed again",
                ToyCounting.Place.THROWS_FIRST,
                "after 1 round ToyCounting.Step.update of p0 in round 1 threw IllegalStateException: counted in the run, and does"
                        + " not when it is executed again",
                ToyCounting.Place.THROWS_AGAIN,
                "after 1 round ToyCounting.Step.update of p0 in round 1 threw IllegalStateException: counted when it is executed"
                        + " again, and did not in the run",
                ToyCounting.Place.CLAIM,
                "after 1 round \"counts once\" breaks in the run, and no claim breaks when it is executed again");

        differences.forEach((place, difference) -> {
            broken.clear();
            CutWatch<ToyCounting> watch = counting(place);

            assertThat(broken).as("%s", place).hasSize(1);
            BrokenRun run = broken.get(0);
            assertThat(run.violation().claim()).isEqualTo("determinism");
            assertThat(run.violation().falsePart()).isEqualTo(indeterminate(difference));
            assertThat(run.report()).startsWith(indeterminate(difference) + "\n  round |  p0");
            assertThat(run.trace().violation()).contains(run.violation());
            assertThat(run.trace().schedule().rounds()).hasSize(run.violation().round());
            assertThat(watch.broken()).contains(run);
        });
    }

    @Test
    void the_table_of_a_run_that_is_not_what_is_computed_ends_as_it_ran() {
        counting(ToyCounting.Place.UPDATE);

        assertThat(broken.get(0).trace().states()).containsExactly(List.of(List.of(7)), List.of(List.of(8)));
    }

    @Test
    void code_that_does_the_same_again_is_no_violation() {
        CutWatch<ToyCounting> watch = counting(ToyCounting.Place.NOWHERE);

        assertThat(broken).isEmpty();
        assertThat(watch.looked().cuts()).isEqualTo(2);
    }

    static final class Sharing extends ToyCounting {
        Sharing() {
            super(Place.STATIC);
        }
    }

    @Test
    void where_processes_share_what_changes_it_is_not_said_that_claims_hold() {
        CutWatch<ToyCounting> watch = counting(Sharing::new);

        assertThat(broken).isEmpty();
        assertThatThrownBy(watch::broken)
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith(
                        "static field UPDATES of dev.earshot.specs.toy.ToyCounting may have changed during the run,");
    }

    @Test
    void what_is_known_from_the_start_is_put_out_after_the_first_round() {
        Protocol<ToyCounting> protocol = Protocol.of(() -> new ToyCounting(ToyCounting.Place.NOWHERE_FROM_THE_START));
        CutWatch<ToyCounting> watch = new CutWatch<>(protocol, List.of(7), broken::add);
        Recorder<ToyCounting> recorder = new Recorder<>(protocol, List.of(7));
        EffectList.at(
                        ProcessContext.of(protocol, 1, P0, RoundPolicy.timeout(Duration.ofMillis(1))),
                        RunObserver.both(recorder, watch))
                .on(new Event.Started(0, 7, 0));

        assertThat(broken).isEmpty();
        assertThat(watch.looked().cuts()).isEqualTo(2);
        assertThat(recorder.record().processes().get(0).output()).contains(new RunRecord.Result(0, 7));
        assertThat(Conformance.difference(protocol, recorder.record())).isEmpty();
    }

    @Test
    void a_round_that_breaks_an_assumption_is_named() {
        CutWatch<ToyUniformVoting<Integer>> watch =
                new CutWatch<>(Protocol.of(() -> new ToyUniformVoting<Integer>()), List.of(1, 1, 1), broken::add);

        watch.closed(P0, 0, PidSet.all(3), Cause.ENOUGH, null);
        watch.closed(P1, 0, PidSet.all(3), Cause.ENOUGH, null);
        watch.closed(P2, 0, PidSet.all(3), Cause.ENOUGH, null);
        assertThat(watch.brokenAssumption()).isEmpty();
        watch.closed(P0, 1, PidSet.of(P0), Cause.TIMEOUT, null);
        watch.closed(P1, 1, PidSet.of(P1), Cause.TIMEOUT, null);
        watch.closed(P2, 1, PidSet.of(P2), Cause.TIMEOUT, null);

        assertThat(watch.brokenAssumption()).contains("\"no-split\" in round 2");
    }

    @Test
    void an_init_that_tosses_until_heads_is_watched() {
        CutWatch<Persistent> watch = new CutWatch<>(Protocol.of(Persistent::new), List.of(0), broken::add);
        watch.tossed(P0, ProcessHost.Coins.INIT, true);
        watch.started(P0, null);

        assertThat(watch.looked().cuts()).isEqualTo(1);
    }

    static final class Persistent extends Tossing {
        @Override
        protected void init(Integer input) {
            for (int tosses = 0; !coin(); tosses++) {
                if (tosses == 100) {
                    throw new IllegalStateException("the coin has one side");
                }
            }
        }
    }
}
