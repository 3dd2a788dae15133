package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A loop without end in a round does not keep the command from its own. */
class EndlessCodeTest {
    @TempDir
    Path folder;

    /** Lets the loops end after all, so that the threads of the test do. */
    private static final class Gate {
        private static volatile boolean open;
    }

    @AfterEach
    void open() {
        Gate.open = true;
    }

    /** Does not come back from its first round. */
    public static final class Endless extends RoundProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Loop());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        private static final class Loop extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                while (!Gate.open) {
                    Thread.onSpinWait();
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    @Tag("slow")
    @Test
    void a_run_ends_at_its_limit_whatever_its_processes_do() {
        Ran ran = Ran.in(folder, "run", Endless.class.getName(), "--n", "1", "--limit", "100ms");

        assertThat(Golden.hashless(ran.both())).isEqualTo("""
                RAN 1 instance on Akka   Endless   n=1, inputs 0
                  no claim was checked: no global state was observed
                  undecided: 1 instance timed out before every process had decided
                  a process was still running its code 5 s after it was told to stop; check for an endless loop
                  note: Endless has no claims, so nothing was checked
                  classes <hash>
                RESULT instances=1 decided=0 undecided=1 refuted=0 rounds=0 held=0 untested=0
                """);
        assertThat(ran.exit()).isEqualTo(2);
    }
}
