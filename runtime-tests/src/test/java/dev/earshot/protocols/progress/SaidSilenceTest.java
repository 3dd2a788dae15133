package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.protocols.AkkaReplays;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.specs.toy.ToyIdleVoting;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An inherited {@code enough} never waits for a message that was not sent. Each rule that lacks silence is the mutant. */
@NullMarked
class SaidSilenceTest {
    private static final long MILLI = 1_000_000;
    private static final Protocol<ToyIdleVoting<Integer>> IDLE = Protocol.of(ToyIdleVoting<Integer>::new);
    private static final Protocol<ToyIdleVoting.Pausing<Integer>> PAUSING =
            Protocol.of(ToyIdleVoting.Pausing<Integer>::new);

    /** Nobody sends. A process puts its input out in the first round, if that is positive. */
    static final class Mute extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pause());
        }

        final class Pause extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                if (x > 0) {
                    decide(x);
                }
            }
        }
    }

    static final class MuteThenVoting extends Sequence<Integer, Integer, Mute, ToyIdleVoting<Integer>> {
        MuteThenVoting() {
            super(new Mute(), 1, new ToyIdleVoting<>());
        }

        static final class Claims implements Specification<MuteThenVoting> {
            @Override
            public void specify(Spec<MuteThenVoting> spec) {
                spec.property("the results agree", Consensus.agreement());
            }
        }
    }

    private static SingleInstance<?> run(Protocol<?> protocol, String... lines) {
        return Schedules.run(setting(protocol, lines), List.of(1, 2, 3, 4, 5));
    }

    private static Setting setting(Protocol<?> protocol, String... lines) {
        String[] all = Stream.concat(Stream.of("delay: 5ms", "timeout: 40ms"), Stream.of(lines))
                .toArray(String[]::new);
        return Schedules.setting(protocol, 5, all);
    }

    private static Stream<Cause> causes(SingleInstance<?> run) {
        return run.episode().record().processes().stream()
                .flatMap(process -> process.rounds().stream())
                .map(RunRecord.Closed::cause);
    }

    @Test
    void a_round_in_which_nobody_sends_costs_as_much_as_one_in_which_all_do() {
        SingleInstance<?> run = run(IDLE);

        assertThat(run.last()).isEqualTo(20 * MILLI);
        assertThat(run.messages())
                .isEqualTo(run(Protocol.of(LastVoting<Integer>::new)).messages());
    }

    @ParameterizedTest
    @ValueSource(strings = {"default - silence", "0.8", "plain"})
    void without_the_rule_it_takes_timeouts(String rules) {
        assertThat(run(IDLE, "rules: " + rules).last()).isGreaterThanOrEqualTo(100 * MILLI);
    }

    @Test
    void no_kind_of_round_waits_and_silence_calls_for_no_fallback() {
        SingleInstance<?> run = run(PAUSING, "rules: default - telling", "timeout: never");

        assertThat(run.isDecided()).isTrue();
        assertThat(causes(run)).containsOnly(Cause.ENOUGH);
        assertThat(run(PAUSING).episode().help()).isEmpty();
    }

    @Test
    void the_parts_of_a_sequence_say_silence_to_their_own_coordinators() {
        SingleInstance<?> run = run(Protocol.of(MuteThenVoting::new));

        assertThat(run.last()).isEqualTo(25 * MILLI);
        assertThat(run.isFailing()).isFalse();
    }

    @Test
    void who_has_said_silence_is_heard_of_and_nobody_else() {
        RunRecord record = run(IDLE, "crash: p4").episode().record();

        assertThat(record.processes().get(0).rounds().get(0).heardOf())
                .isEqualTo(PidSet.all(5).without(Pid.of(4)));
        assertThat(record.processes().get(1).rounds().get(0).heardOf()).isEmpty();
        Conformance.check(IDLE, record, "a run with silence");
    }

    @Test
    void after_a_timeout_silence_replaces_the_announcement_of_the_round() {
        Protocol<?> lastVoting = Protocol.of(LastVoting<Integer>::new);

        assertThat(run(lastVoting, "crash: p0").messages())
                .isLessThanOrEqualTo(
                        run(lastVoting, "crash: p0", "rules: default - silence").messages());
    }

    @Test
    void an_own_enough_is_left_alone() {
        Protocol<?> overriding = Protocol.of(ToyIdleVoting.Overriding<Integer>::new);

        assertThat(causes(run(overriding))).contains(Cause.TIMEOUT);
    }

    @Test
    void an_algorithm_that_claims_no_agreement_keeps_its_pace() {
        Protocol<Mute> agreeing = Protocol.of(Mute::new, spec -> spec.property("agreement", Consensus.agreement()));
        List<Integer> inputs = List.of(1, 1, 1, 1, 1);

        assertThat(Schedules.run(setting(Protocol.of(Mute::new)), inputs).last())
                .isEqualTo(40 * MILLI);
        assertThat(Schedules.run(setting(agreeing), inputs).last()).isEqualTo(5 * MILLI);
    }

    @Test
    void an_instance_that_cannot_be_decided_still_rests() {
        Protocol<Mute> agreeing = Protocol.of(Mute::new, spec -> spec.property("agreement", Consensus.agreement()));

        SingleInstance<?> run =
                Schedules.run(Schedules.setting(agreeing, 3, "delay: 5ms", "limit: 30s"), List.of(0, 0, 0));

        assertThat(run.episode().record().rounds()).as("of 6,000 delays").isBetween(15, 25);
    }

    /** That includes the clocks, such as FailureDetector and LeaderLease. */
    @Tag("medium")
    @Test
    void on_a_perfect_network_the_catalogue_has_the_same_times_and_messages() {
        for (String name : Catalog.names()) {
            SingleInstance<?> with = Schedules.run(Schedules.setting(name, 5, "delay: 5ms"));
            SingleInstance<?> without =
                    Schedules.run(Schedules.setting(name, 5, "delay: 5ms", "rules: default - silence"));

            assertThat(with.brief()).as(name).isEqualTo(without.brief());
        }
    }

    @Tag("medium")
    @Test
    void runs_with_loss_and_restarts_decide_and_are_runs_of_lock_step() {
        for (int seed = 0; seed < 40; seed++) {
            String crashes = "crash: p0@" + seed + "ms..90ms + p2@" + (40 - seed) + "ms..60ms";
            decidesAndConforms(PAUSING, seed, "delay: uniform(1ms, 9ms)", "loss: 0.05", "journal: 1ms", crashes);
        }
    }

    private static <P extends RoundProcess<?, ?>> void decidesAndConforms(
            Protocol<P> protocol, int seed, String... lines) {
        SingleInstance<P> run = SingleInstance.run(
                Schedules.setting(protocol, 5, lines), protocol, seed, List.of(1, 2, 3, 4, 5), () -> false);

        assertThat(run.isDecided() && !run.isFailing()).as("seed %d", seed).isTrue();
        Conformance.check(protocol, run.episode().record(), "seed " + seed);
    }

    @Tag("medium")
    @Test
    void on_akka_it_decides_without_timeouts_and_the_record_replays() throws InterruptedException {
        RoundPolicy never = RoundPolicy.of(Policies.timeout("never"));
        RunRecord record;
        try (Group<Integer, Integer> group =
                Group.of(3, PAUSING).policy(never).recorded().watched().start()) {
            Decisions<Integer> decisions =
                    group.propose(List.of(3, 1, 2)).toCompletableFuture().join();
            assertThat(decisions.value()).isEqualTo(3);
            record = decisions.record().orElseThrow();
        }

        Conformance.check(PAUSING, record, "a run on Akka");
        AkkaReplays.runsOnAkka(PAUSING, record.toSchedule(), "its replay");
    }
}
