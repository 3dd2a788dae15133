package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who decides a second time, and something else, is found by every command. */
class SecondDecisionTest {
    @TempDir
    Path folder;

    /** Decides the number of the round, again and again; p1 begins later, so that runs go on. */
    public static final class Wavering extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        /** Decides. */
        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (id() == rotating(0) || round() > 2) {
                    decide(round());
                }
            }
        }

        /** What is stated in one line of every consensus algorithm, but for agreement. */
        static final class Claims implements Specification<Wavering> {
            @Override
            public void specify(Spec<Wavering> spec) {
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"run", "simulate", "sample", "explore", "verify"})
    void a_second_decision_of_something_else_is_refuted(String command) {
        Ran ran = command.equals("verify")
                ? Ran.in(folder, command, Wavering.class.getName(), "--cases", "5")
                : Ran.in(folder, command, Wavering.class.getName(), "--n", "2");

        assertThat(ran.out()).contains("REFUTED  Wavering.irrevocability   n=");
        assertThat(ran.exit()).isEqualTo(1);
    }
}
