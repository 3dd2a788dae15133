package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DerivedConstantsTest {
    /** With f = 3000 the limit wraps around to a negative number. */
    static class Scaled extends RoundProcess<Integer, Boolean> {
        @Parameter("the factor")
        final int f;

        final int limit;
        boolean negative;

        Scaled(int f) {
            this.f = f;
            limit = f * 1_000_000;
        }

        @Override
        protected void init(Integer input) {}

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
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                negative = limit < 0;
            }
        }
    }

    /** The same where assertions are switched off; else it cannot be made with f = 3000. */
    static final class Asserted extends Scaled {
        Asserted(int f) {
            super(small(f));
        }

        static int small(int f) {
            assert f <= 5;
            return f;
        }
    }

    /** Cannot be made with f = 3000. */
    static final class Guarded extends Scaled {
        Guarded(int f) {
            super(small(f));
        }

        static int small(int f) {
            if (f > 5) {
                throw new IllegalArgumentException("too large");
            }
            return f;
        }
    }

    record Quorum(int size, boolean isLarge) {}

    static final class Composed extends Scaled {
        final Quorum quorum;
        final Optional<Integer> spare;

        Composed(int f) {
            this(f, 1);
        }

        Composed(int f, int more) {
            super(f);
            quorum = new Quorum(2 * f + more, f > 3);
            spare = f > 0 ? Optional.of(f - 1) : Optional.empty();
        }
    }

    private static int exitCode(Specification<Scaled> premises) {
        return exitCode(() -> new Scaled(1), premises);
    }

    private static <P extends Scaled> int exitCode(Supplier<P> processes, Specification<P> premises) {
        Protocol<P> protocol = Protocol.of(processes, spec -> {
            premises.specify(spec);
            spec.invariant("never negative", g -> g.none(p -> p.negative));
        });
        return ToyBudget.verifier(10).verify(protocol).exitCode();
    }

    @Tag("medium")
    @Test
    void a_constraint_on_a_constant_does_not_hide_its_overflow() {
        assertThat(exitCode(spec -> spec.constrain("small", p -> p.f >= 0 && p.limit <= 5_000_000)))
                .isIn(1, 2);
    }

    @Tag("medium")
    @Test
    void nor_does_what_is_given_of_it() {
        assertThat(exitCode(spec -> spec.given("small", g -> g.forAll(p -> p.f >= 0 && p.limit <= 5_000_000))))
                .isIn(1, 2);
    }

    @Test
    void a_constraint_that_bounds_the_parameter_first_is_enough() {
        assertThat(exitCode(spec -> spec.constrain("small", p -> p.f >= 0 && p.f <= 9 && p.limit <= 5_000_000)))
                .isZero();
    }

    /** If it were read, it would guard the overflow, and be proved from the constraint. */
    @Tag("medium")
    @Test
    void an_assertion_in_what_the_constructor_calls_is_refused() {
        assertThat(exitCode(
                        () -> new Asserted(1), spec -> spec.constrain("small", p -> p.f >= 0 && p.limit <= 5_000_000)))
                .isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void a_check_in_what_the_constructor_calls_does_not_hide_the_overflow() {
        assertThat(exitCode(
                        () -> new Guarded(1), spec -> spec.constrain("small", p -> p.f >= 0 && p.limit <= 5_000_000)))
                .isIn(1, 2);
    }

    @Tag("medium")
    @Test
    void a_claim_may_read_the_constant() {
        assertThat(exitCode(spec -> {
                    spec.constrain("small", p -> p.f >= 0 && p.f <= 5);
                    spec.invariant("positive", g -> g.forAll(p -> p.limit >= 0));
                }))
                .isZero();
    }

    private static int exitCode(Supplier<Composed> processes, int largest) {
        return exitCode(processes, spec -> {
            spec.constrain("small", p -> p.f >= 0 && p.f <= largest);
            spec.property("not large", g -> g.forAll(p -> p.quorum.size() < 8 && p.spare.orElse(0) < 3));
        });
    }

    @Tag("medium")
    @Test
    void a_record_or_an_option_that_is_computed_from_a_parameter_is_read_for_all_its_values() {
        assertThat(exitCode(() -> new Composed(1), 3)).isZero();
        assertThat(exitCode(() -> new Composed(0), 4)).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void one_that_the_parameters_do_not_give_is_refused() {
        assertThat(exitCode(() -> new Composed(1, 2), 3)).isEqualTo(3);
    }
}
