package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** "A phase in which nobody sends takes one timeout", whatever its rounds are. */
@NullMarked
class IdlePhasesTest {
    private static final long MILLI = 1_000_000;

    /** The kinds of rounds. Nobody sends in the first three. */
    enum Step {
        TO,
        FROM,
        ALL,
        /** The coordinator sends to itself. */
        SELF,
        /** The coordinator sends to all. */
        BROADCAST,
        /** The coordinator sends to the next process. */
        TOKEN
    }

    /** Runs the given rounds, and decides after as many phases as its input says. */
    static final class Stepping extends CoordinatedProcess<Integer, Integer> {
        private final List<Step> steps;
        int lastRound;

        Stepping(List<Step> steps) {
            this.steps = steps;
        }

        @Override
        protected void init(Integer phases) {
            lastRound = phases * steps.size() - 1;
        }

        @Override
        protected List<Round<?>> rounds() {
            return steps.stream()
                    .<Round<?>>map(step -> switch (step) {
                        case TO -> new Collect();
                        case FROM, SELF, BROADCAST -> new Announce();
                        case ALL, TOKEN -> new Exchange();
                    })
                    .toList();
        }

        private void sendAsCoordinator(Outbox<Boolean> out) {
            if (!id().equals(coord())) {
                return;
            }
            switch (steps.get(round() % steps.size())) {
                case SELF -> out.send(id(), true);
                case BROADCAST -> out.broadcast(true);
                case TOKEN -> out.send(Pid.of((id().index() + 1) % n()), true);
                case TO, FROM, ALL -> {}
            }
        }

        private void decideInLastRound() {
            if (round() == lastRound) {
                decide(0);
            }
        }

        final class Collect extends ToCoordinator<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                decideInLastRound();
            }
        }

        final class Announce extends FromCoordinator<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                sendAsCoordinator(out);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                decideInLastRound();
            }
        }

        final class Exchange extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                sendAsCoordinator(out);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                decideInLastRound();
            }
        }
    }

    private static Protocol<Stepping> protocol(String phase) {
        List<Step> steps = Stream.of(phase.split(" ", -1)).map(Step::valueOf).toList();
        return Protocol.of(() -> new Stepping(steps), spec -> spec.property("agreement", Consensus.agreement()));
    }

    private static SingleInstance<?> run(Protocol<?> protocol, int n, int phases, String... lines) {
        return Schedules.run(Schedules.setting(protocol, n, lines), Collections.nCopies(n, phases));
    }

    /** How many phases pass in this time, if nobody decides. */
    private static int phases(String phase, int n, String... lines) {
        Protocol<Stepping> protocol = protocol(phase);
        RunRecord record = run(protocol, n, 0, lines).episode().record();
        Conformance.check(protocol, record, String.join(", ", lines));
        return record.rounds() / protocol.rounds().size();
    }

    /** Timed rounds begin after ten timeouts. Between their blocks, a phase may take longer. */
    @ParameterizedTest
    @CsvSource({
        "FROM, 1",
        "FROM, 3",
        "FROM, 5",
        "TO, 1",
        "TO, 5",
        "ALL, 1",
        "ALL, 5",
        "SELF, 3",
        "TO FROM, 5",
        "FROM TO, 5",
        "ALL ALL ALL, 5",
        "TO SELF TO FROM, 3"
    })
    void each_idle_phase_after_the_first_takes_one_timeout(String phase, int n) {
        for (String delay : List.of("delay: 100us", "delay: uniform(10us, 400us)")) {
            assertThat(phases(phase, n, delay, "timeout: 100ms", "limit: 990ms"))
                    .as(delay)
                    .isEqualTo(10);
            assertThat(phases(phase, n, delay, "timeout: 100ms", "limit: 4090ms"))
                    .as(delay)
                    .isBetween(30, 41);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FROM", "TO", "ALL", "FROM TO"})
    void a_crashed_process_does_not_speed_them_up(String phase) {
        assertThat(phases(phase, 5, "delay: 100us", "timeout: 100ms", "limit: 4090ms", "crash: p4"))
                .isBetween(20, 41);
    }

    @Test
    void under_the_default_policy_the_timeouts_back_off() {
        assertThat(phases("FROM", 3, "delay: 100us", "limit: 700ms")).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"TO BROADCAST, 5, 80", "BROADCAST ALL, 5, 80", "ALL SELF, 1, 0"})
    void phases_with_a_message_wait_for_no_timeout(String phase, int n, int millis) {
        SingleInstance<?> run = run(protocol(phase), n, 8, "delay: 5ms", "timeout: never");

        assertThat(run.isDecided()).isTrue();
        assertThat(run.last()).isEqualTo(millis * MILLI);
    }

    @Test
    void idle_processes_follow_those_that_send_without_a_timeout() {
        assertThat(phases("TOKEN", 5, "delay: 5ms", "timeout: never", "limit: 1s"))
                .isGreaterThanOrEqualTo(100);
    }
}
