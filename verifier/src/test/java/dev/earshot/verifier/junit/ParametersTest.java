package dev.earshot.verifier.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests take a class as the command line does. */
class ParametersTest {
    static class Quorum extends RoundProcess<Integer, Integer> {
        @Parameter("the size of a quorum")
        final int q;

        boolean reached;

        Quorum(int q) {
            this.q = q;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Count extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                reached = in.size() >= q;
            }
        }

        static final class Claims implements Specification<Quorum> {
            @Override
            public void specify(Spec<Quorum> spec) {
                spec.constrain("2q > n", p -> 2 * p.q > p.n());
                spec.invariant("quorums fit", g -> g.forAll(p -> !p.reached || p.q <= g.n()));
            }
        }
    }

    interface Idle {
        final class Never implements Specification<Quorum> {
            @Override
            public void specify(Spec<Quorum> spec) {
                spec.invariant("never", g -> g.forAll(p -> !p.reached));
            }
        }
    }

    static final class Both extends Quorum implements Idle {
        Both(int q) {
            super(q);
        }
    }

    private final Verifier verifier = ToyBudget.verifier(5);

    @Test
    void a_class_with_parameters_gets_values_that_its_constraints_allow() {
        Earshot.verify(
                        protocol -> {
                            assertThat(protocol.parameters()).containsEntry("q", 1);
                            return verifier.verify(protocol);
                        },
                        Quorum.class)
                .assertProved();
    }

    @Tag("medium")
    @Test
    void claims_of_an_interface_that_lose_to_those_of_a_superclass_are_refused() {
        assertThatThrownBy(() -> Earshot.verify(verifier::verify, Both.class))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith(
                        "some claims of Both would not be checked: " + Idle.Never.class.getCanonicalName()
                                + ".specify (ParametersTest.java:71) has stated nothing; in a static class in Both that implements"
                                + " Specification<Both> and includes " + Quorum.Claims.class.getCanonicalName()
                                + ", either call it");
    }
}
