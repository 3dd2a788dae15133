package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InferCommandTest {
    private static final String SOURCE = """
            package own;
            import dev.earshot.specs.*;
            import java.util.*;
            public final class Follow extends CoordinatedProcess<Long, Long> {
                private record Held(Long value) {}
                private Held held;
                protected void init(Long input) { held = new Held(input); }
                public Pid coord() { return rotating(%s); }
                protected List<Round<?>> rounds() { return List.of(new Tell()); }
                private final class Tell extends FromCoordinator<Long> {
                    public void send(Outbox<Long> out) { out.broadcast(held.value()); }
                    public void update(Mailbox<Long> in) { if (in.has(coord())) decide(in.from(coord())); }
                }
                static final class Claims implements Specification<Follow> {
                    public void specify(Spec<Follow> spec) {
                        spec.property("agreement", Consensus.agreement());
                        %s
                    }
                }
            }
            """;

    @TempDir
    Path folder;

    private Ran ran(String command, String coordinator, String more, String... options) throws IOException {
        Path classes = Javac.compiled(folder, "own.Follow", SOURCE.formatted(coordinator, more));
        return Ran.in(
                folder,
                Stream.concat(Stream.of(command, "own.Follow", "--classpath", classes.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void what_is_printed_of_private_state_makes_the_proof_once_it_is_pasted() throws IOException {

        Ran inferred = ran("infer", "0", "");

        assertThat(inferred.exit()).as(inferred.both()).isZero();
        assertThat(inferred.out()).contains("spec.invariant(", ".held.value()");
        assertThat(ran("verify", "0", inferred.out().split("\n\n")[1], "--cases", "5")
                        .exit())
                .isZero();
    }

    @Tag("medium")
    @Test
    void a_false_claim_is_refuted() throws IOException {
        Ran inferred = ran("infer", "phase()", "");

        assertThat(inferred.exit()).isEqualTo(1);
        assertThat(inferred.out()).contains("a run violates a claim, so no invariant can prove it");
    }

    @Tag("heavy")
    @Test
    void a_claim_that_only_late_phases_break_is_refuted_by_a_long_run() throws IOException {
        Ran inferred = ran("infer", "phase() < 30 ? 0 : 1", "");

        assertThat(inferred.exit()).as(inferred.both()).isEqualTo(1);
        assertThat(inferred.out()).contains("REFUTED  Follow.agreement   n=2, 31 rounds, executed");
    }

    @Tag("heavy")
    @Test
    void a_claim_that_only_phases_beyond_all_searches_break_is_left_open() throws IOException {
        Ran inferred = ran("infer", "phase() < 1000 ? 0 : 1", "");

        assertThat(inferred.exit()).as(inferred.both()).isEqualTo(2);
    }

    @Test
    void keeping_needs_leaving_out() {
        assertThat(Ran.in(folder, "infer", "Ate", "--keep", "validity").err())
                .isEqualTo("error: --keep is for --from-scratch; without it all invariants are kept\n");
    }
}
