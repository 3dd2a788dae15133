package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.stall.FaultSchedule;
import dev.earshot.experiments.stall.FaultScheduleSpace;
import dev.earshot.experiments.stall.Quirk;
import dev.earshot.experiments.stall.ScheduleOutcome;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promise itself, read from the heard-of sets of an algorithm that never decides and closes its rounds early. */
class PromiseTest {
    private static final Protocol<Restless> RESTLESS = Protocol.of(Restless::new);

    /** One other process is enough for it, and in its second round only p0 sends. */
    public static final class Restless extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new All(), new First());
        }

        final class All extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return in.size() >= 2;
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }

        final class First extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (id().equals(Pid.of(0))) {
                    out.broadcast(0);
                }
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return true;
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    /** Whether, from this round on, there are twice n + 2 phases in a row in which all live processes hear each other. */
    private static boolean isKept(RunRecord record, PidSet live, int from) {
        int end = live.stream()
                .mapToInt(p -> record.processes().get(p.index()).rounds().size())
                .min()
                .orElseThrow();
        int inARow = 0;
        int streaks = 0;
        for (int phase = from / 2 + 1; 2 * phase + 2 <= end; phase++) {
            int first = 2 * phase;
            boolean perfect = live.stream()
                    .flatMap(p -> record.processes().get(p.index()).rounds().subList(first, first + 2).stream())
                    .allMatch(it -> live.minus(it.heardOf()).isEmpty());
            inARow = perfect ? inARow + 1 : 0;
            if (inARow == record.n() + 2) {
                streaks++;
                inARow = 0;
            }
        }
        return streaks >= 2;
    }

    private static ScheduleOutcome fate(Setting base, FaultSchedule schedule) {
        Parameters parameters = Schedules.trial(base).setting(schedule).parameters();
        Simulation<Restless> simulation = parameters.simulation(RESTLESS, parameters.draw(0), new SplittableRandom(0));
        Episode<Restless> episode = Episode.start(simulation, RESTLESS, 1, schedule.inputs());
        while (simulation.advance(schedule.stableAt())) {
            if (simulation.messages() > 20_000) {
                return ScheduleOutcome.of(ScheduleOutcome.Kind.SKIPPED);
            }
        }
        RunRecord untilStable = episode.record();
        int from = schedule.steady().stream()
                .mapToInt(p -> untilStable.processes().get(p.index()).rounds().size())
                .max()
                .orElseThrow();
        for (long seconds = 1; seconds <= base.limit().toSeconds(); seconds += 1 + seconds / 4) {
            long nanos = Duration.ofSeconds(seconds).toNanos();
            while (simulation.advance(schedule.stableAt() + nanos)) {
                // until the next look
            }
            if (isKept(episode.record(), schedule.steady(), from)) {
                return new ScheduleOutcome(ScheduleOutcome.Kind.DECIDED, nanos);
            }
        }
        return ScheduleOutcome.of(ScheduleOutcome.Kind.STALLED);
    }

    /** The crashes are those that LastVoting tolerates: any minority. */
    private static WorstScheduleSearch.Found search(int n, int boundMillis, int count, String... lines) {
        Setting base = Schedules.setting(RESTLESS, n, lines);
        return new WorstScheduleSearch(
                        Schedules.all(Schedules.setting("LastVoting", n), boundMillis),
                        it -> fate(base, it),
                        () -> false)
                .run(Long.getLong("seeds.first", 0), count, tried -> {});
    }

    private static void check(int n, int boundMillis, int count, String timeout, String rules) {
        WorstScheduleSearch.Found found =
                search(n, boundMillis, count, "timeout: " + timeout, "rules: " + rules, "limit: 600s");

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(ScheduleOutcome.Kind.DECIDED);
        assertThat(found.tried()).isEqualTo(count);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"0.8, 2s", "0.8, 'elastic(100ms, 2, 2s)'"})
    void it_is_kept_with_delays_of_nearly_half_the_timeout(String rules, String timeout) {
        check(3, 960, 40, timeout, rules);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5|48|100ms",
                "5|960|elastic(100ms, 2, 2s)",
                "4|960|backoff(100ms, 2, 2s)",
                "4|960|linear(100ms, 200ms, 2s)",
                "4|960|phases(100ms, 200ms, 2s)",
                "4|960|adaptive(1ms, 2s)",
                "4|960|jacobson(4, 1ms, 2s)",
                "4|960|chen(10, 1ms, 2s)"
            })
    void it_is_kept_with_each_policy_whose_cap_is_twice_the_delay(int n, int boundMillis, String timeout) {
        check(n, boundMillis, 400, timeout, "0.8");
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void it_is_kept_with_a_quarter_of_the_timeout_whatever_a_minority_does(int n) {
        Setting base = Schedules.setting(RESTLESS, n, "limit: 600s");
        FaultScheduleSpace schedules =
                Schedules.all(Schedules.setting("LastVoting", n), 480).widened(EnumSet.allOf(Quirk.Kind.class), false);

        WorstScheduleSearch.Found found = new WorstScheduleSearch(schedules, it -> fate(base, it), () -> false)
                .run(Long.getLong("seeds.first", 0), Integer.getInteger("seeds.count", 200), tried -> {});

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(ScheduleOutcome.Kind.DECIDED);
    }

    @Tag("heavy")
    @Test
    void a_backoff_that_decays_gives_it_up_as_the_manual_says() {
        assertThat(search(
                                4,
                                960,
                                400,
                                "timeout: backoff(100ms, 2, 2s, 0.5)",
                                "rules: 0.8 - memory - flow-control",
                                "limit: 600s")
                        .fate()
                        .kind())
                .isEqualTo(ScheduleOutcome.Kind.STALLED);
    }

    @Tag("medium")
    @Test
    void it_is_not_kept_without_the_fallback() {
        assertThat(search(3, 960, 40, "timeout: 2s", "rules: 0.8 - fallback", "limit: 20s")
                        .fate()
                        .kind())
                .isEqualTo(ScheduleOutcome.Kind.STALLED);
    }
}
