package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SharedOperatorTest {
    /** Both minima are one term. With eleven inputs of ten million, the product wraps around. */
    static final class Widths extends DecidingProcess<Integer, Boolean> {
        int x;
        boolean small;
        boolean wrapped;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Compare());
        }

        final class Compare extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isEmpty()) {
                    return;
                }
                long wide = in.min(m -> m * 1000L);
                if (in.forAll(m -> m >= 0 && m < 5)) {
                    small = in.min(m -> m * 1000) < 3;
                }
                wrapped = in.size() > 10 && wide > 0 && wide * 1_000_000_000L < 0;
            }
        }
    }

    @Tag("medium")
    @Test
    void a_long_is_not_taken_for_an_int_because_another_branch_computes_it_as_one() {
        Protocol<Widths> protocol =
                Protocol.of(Widths::new, spec -> spec.invariant("never wrapped", g -> g.none(p -> p.wrapped)));
        Lockstep<Widths> run = Lockstep.start(protocol, Collections.nCopies(11, 10_000_000));
        run.step(HeardOfSets.complete(11));

        assertThat(run.now().exists(p -> p.wrapped)).isTrue();
        assertThat(ToyBudget.verifier(10).verify(protocol).exitCode()).isIn(1, 2);
    }
}
