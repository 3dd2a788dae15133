package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.itf.FrozenTraces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every command judges the states and results that occurred, and none that a stopped process might have had. */
@NullMarked
class StoppedProcessesTest {
    private static final String APART = "p0 | p1@0ms..600s";
    /** A trace of version 5, in which p0 stops after its decision. */
    private static final Path FROZEN = Path.of(
                    System.getProperty("basedir", "."), "src/test/resources/observed/version-5.itf.json")
            .toAbsolutePath();

    @TempDir
    Path folder;

    /** Decides what the coordinator of a round says, anew in each round. */
    public static class Obedient extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Order());
        }

        void hear(Mailbox<Integer> in, Pid coordinator) {
            if (in.has(coordinator)) {
                decide(in.from(coordinator));
            }
        }

        final class Order extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                hear(in, rotating(round()));
            }
        }

        static final class Claims implements Specification<Obedient> {
            @Override
            public void specify(Spec<Obedient> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    /** All decisions of a round are its number, so they agree in lock-step. Each process has its first in another round. */
    public static final class Counting extends Obedient {
        @Override
        void hear(Mailbox<Integer> in, Pid coordinator) {
            if (round() >= id().index()) {
                decide(round());
            }
        }

        static final class Claims implements Specification<Counting> {
            @Override
            public void specify(Spec<Counting> spec) {
                spec.leaveOut(Obedient.Claims.class);
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    /** Only p2 would decide wrongly, and throw a round later. */
    public static final class Faulty extends Obedient {
        @Override
        void hear(Mailbox<Integer> in, Pid coordinator) {
            if (id().index() == 2) {
                decide(9 / (1 - round()));
            } else if (round() == 2) {
                decide(0);
            }
        }

        static final class Claims implements Specification<Faulty> {
            @Override
            public void specify(Spec<Faulty> spec) {
                spec.leaveOut(Obedient.Claims.class);
                spec.property("agreement", Consensus.agreement());
                spec.property("small", g -> g.forAll(p -> p.output().orElse(0) < 9));
            }
        }
    }

    private Ran earshot(String command, Class<?> type, int n, String... more) {
        return Ran.in(
                folder,
                Stream.concat(
                                Stream.of(command, type.getName(), "--n", Integer.toString(n), "--timeout", "50ms"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    private static void refutesAgreement(Ran ran) {
        assertThat(ran.out()).as(ran.both()).containsPattern("REFUTED  \\w+\\.agreement");
        assertThat(ran.exit()).isEqualTo(1);
    }

    private Ran replay(String file, String... more) {
        return Ran.in(
                folder,
                Stream.concat(Stream.of("replay", file), Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void two_decisions_refute_agreement_though_the_first_process_would_have_changed_its_mind() throws IOException {
        Ran ran = earshot("simulate", Obedient.class, 2, "--partition", APART);

        refutesAgreement(ran);
        assertThat(ran.out()).contains("""
                  round      | p0                                         | p1
                  init       | x=0                                        | x=1
                  1 Order    | sends 0 to all; got p0; lost p1; decides 0 | sends 1 to all; got p1; lost p0
                    coord p0 |                                            |
                  2 Order    | stopped                                    | sends 1 to all; got p1; decides 1
                """);
        assertThat(Files.readString(folder.resolve("target/earshot/simulate-Obedient-agreement.itf.json"))
                        .replaceAll("java:\\d+", ""))
                .isEqualTo(
                        FrozenTraces.inLatestVersion(Files.readString(FROZEN)).replaceAll("java:\\d+", ""));
    }

    @Test
    void the_trace_replays_with_the_stop_and_an_edit_makes_it_a_run_of_all() {
        Ran again = replay(FROZEN.toString());
        Ran edited = replay(FROZEN.toString(), "--hear", "2:p0=p1");

        refutesAgreement(again);
        assertThat(again.out()).contains("| stopped").endsWith("same=true\n");
        assertThat(edited.out()).contains("REPLAYED 2 rounds").doesNotContain("stopped");
    }

    @Test
    void results_that_no_round_shows_together_refute_agreement_too() {
        Ran ran = earshot("simulate", Counting.class, 2);

        refutesAgreement(ran);
        assertThat(ran.out()).contains(", in the states in which they output their results");
        refutesAgreement(replay("target/earshot/simulate-Counting-agreement.itf.json"));
    }

    @Test
    void what_a_crashed_process_would_have_done_refutes_nothing_and_is_not_recorded() {
        Ran ran = earshot("simulate", Faulty.class, 3, "--crash", "p2", "--record", "run.itf.json");
        Ran again = replay("run.itf.json");

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(again.exit()).as(again.both()).isZero();
        assertThat(again.out()).contains("stopped").doesNotContain("decides 9");
        assertThat(earshot("simulate", Faulty.class, 3).exit()).isEqualTo(1);
    }

    @Test
    @Tag("medium")
    void runs_on_akka_and_experiments_say_the_same() {
        refutesAgreement(earshot("run", Obedient.class, 2, "--partition", APART));
        refutesAgreement(replay(FROZEN.toString(), "--on", "akka"));
        refutesAgreement(Ran.in(
                folder,
                "experiment",
                "--set",
                "experiment=apart",
                "--set",
                "protocol=" + Counting.class.getName(),
                "--set",
                "n=2",
                "--set",
                "repetitions=2"));
    }
}
