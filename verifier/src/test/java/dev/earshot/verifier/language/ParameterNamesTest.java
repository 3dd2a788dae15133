package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ParameterNamesTest {
    /** Its parameters are named like the initial value of a field, the number of processes and the phase. */
    static final class Clashing extends RoundProcess<Boolean, Boolean> {
        @Parameter("like the initial x")
        final int x0;

        @Parameter("like the number of processes")
        final int n;

        @Parameter("like the phase")
        final int phase;

        boolean x;

        Clashing(int x0, int n, int phase) {
            this.x0 = x0;
            this.n = n;
            this.phase = phase;
        }

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Look());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Look extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                x = x0 == 7 && n == 9 && phase == 11;
            }
        }
    }

    @Tag("medium")
    @Test
    void a_run_has_the_parameters_by_their_own_names_whatever_else_is_called_so() {
        Protocol<Clashing> protocol = Protocol.of(
                () -> new Clashing(0, 0, 0), (Spec<Clashing> spec) -> spec.invariant("never", g -> g.none(p -> p.x)));

        assertThat(Verdicts.refutation(protocol, "never").trace().schedule().parameters())
                .isEqualTo(Map.of("x0", 7, "n", 9, "phase", 11));
    }
}
