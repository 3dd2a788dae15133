package dev.earshot.verifier.inference.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

class CarriedTest {
    /** Keeps the least input, or from some version on computes with it. */
    static final class Least extends DecidingProcess<Integer, Integer> {
        private final int version;
        int x;
        int ts;

        Least(int version) {
            this.version = version;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Take());
        }

        final class Take extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isMajority() && in.min() < (version == 1 ? ts : x)) {
                    x = version == 2 ? in.min() + 1 : in.min();
                    ts = phase();
                    decide(x);
                }
            }
        }
    }

    private static Protocol<Least> protocol(int version) {
        return Protocol.of(() -> new Least(version), spec -> {});
    }

    private static TransitionSystem read(int version) {
        return Reader.create().read(protocol(version)).orElseThrow();
    }

    @Test
    void fields_that_hold_inputs_are_never_compared_with_phases() {
        assertThat(Carried.of(read(0)))
                .extracting(Function::name)
                .contains("x", "decision.value")
                .doesNotContain("ts");
        assertThat(Templates.of(protocol(0), read(0)))
                .extracting(candidate -> candidate.formula.java())
                .anyMatch(java -> java.contains("p.ts <= g.phase()"))
                .noneMatch(java -> java.contains("p.x <= g.phase()"));
    }

    @Test
    void inputs_are_numbers_where_the_code_compares_them_with_others_or_computes() {
        assertThat(Carried.of(read(1))).isEmpty();
        assertThat(Carried.of(read(2))).isEmpty();
    }
}
