package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.ChangingLiars;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangingLiarsTest {
    /** Each process collects who has lied to it. With one fixed liar, it never catches two. */
    public static final class MovingLiar extends DecidingProcess<Integer, Integer> {
        PidSet caught = PidSet.empty();

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Greet());
        }

        final class Greet extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                for (Pid q : in.senders()) {
                    if (!in.from(q)) {
                        caught = caught.with(q);
                    }
                }
            }
        }

        static final class Claims implements Specification<MovingLiar> {
            @Override
            public void specify(Spec<MovingLiar> spec) {
                spec.leaveOut(ChangingLiarsTest.class.getName() + ".assuming");
                spec.assume(ValueFaults.atMostLiars(p -> 1));
                spec.property("at most one is caught", g -> g.forAll(p -> p.caught.size() <= 1));
            }
        }
    }

    @TempDir
    Path folder;

    /** The note on a run of four processes with one liar in each round. */
    private static String note(Specification<MovingLiar> assumed, int... liars) {
        Protocol<MovingLiar> protocol = Protocol.of(MovingLiar::new, assumed);
        List<HeardOfSets> rounds = IntStream.of(liars)
                .mapToObj(liar -> HeardOfSets.complete(4)
                        .altering(List.of(new HeardOfSets.Altered(Pid.of(3), Pid.of(liar), false))))
                .toList();
        Schedule schedule = new Schedule(protocol.name(), Map.of(), List.of(0, 0, 0, 0), List.of(), List.of(), rounds);
        return ChangingLiars.note(Trace.execute(protocol, schedule));
    }

    private static Specification<MovingLiar> assuming(RoundPredicate<MovingLiar> predicate) {
        return spec -> spec.assume(predicate);
    }

    @Test
    void each_assumption_that_lets_the_liars_change_names_one_that_fixes_them() {
        assertThat(note(assuming(ValueFaults.atMostLiars(p -> 2)), 2, 0, 1))
                .isEqualTo("  note: p0, p1 and p2 lie in this run, and f = 2: at-most-liars(f) lets the Byzantine"
                        + " processes change between rounds; for a fixed set of them assume onlyFirstLie(f)\n");
        assertThat(note(assuming(ValueFaults.atMostAltered(p -> 1)), 0, 1))
                .endsWith("alpha = 1: at-most-altered(alpha) lets the Byzantine processes change between rounds; for a"
                        + " fixed set of them assume onlyFirstLie(alpha)\n");
        assertThat(note(assuming(ValueFaults.safeKernelOfAllBut(p -> 1)), 0, 1))
                .endsWith("for a fixed set of them assume synchronousByzantine(f)\n");
    }

    @Test
    void a_run_that_fixed_liars_could_cause_has_no_note() {
        assertThat(note(assuming(ValueFaults.atMostLiars(p -> 1)), 1, 1)).isEmpty();
        assertThat(note(assuming(ValueFaults.atMostLiars(p -> 2)), 0, 1)).isEmpty();
        assertThat(note(
                        spec -> {
                            spec.assume(ValueFaults.atMostLiars(p -> 1));
                            spec.assume(ValueFaults.onlyFirstLie(p -> 2));
                        },
                        0,
                        1))
                .isEmpty();
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"verify --no-cache --cases 5", "explore --n 2", "sample --n 2"})
    void every_command_that_finds_the_run_says_so(String command) {
        Ran ran = Ran.in(folder, (command + " " + MovingLiar.class.getName()).split(" "));

        assertThat(ran.out())
                .containsPattern("  p[01] lies in round \\d; p[01] lies in round \\d\n")
                .containsOnlyOnce("  note: p0 and p1 lie in this run, and f = 1: at-most-liars(f) lets the Byzantine"
                        + " processes change between rounds; for a fixed set of them assume onlyFirstLie(f)\n");
        assertThat(ran.exit()).isEqualTo(1);
    }
}
