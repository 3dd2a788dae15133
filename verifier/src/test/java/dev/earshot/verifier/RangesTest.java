package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Integers are mathematical in a proof, and a proof counts only where those of the code are the same. */
class RangesTest {
    /** Does some arithmetic in its one round. */
    abstract static class Toy extends RoundProcess<Integer, Integer> {
        int x;
        int count;
        long total;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        abstract void calculate(Mailbox<Integer> in);

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                calculate(in);
            }
        }
    }

    /** Counts its rounds. */
    static final class Counting extends Toy {
        @Override
        void calculate(Mailbox<Integer> in) {
            count++;
        }
    }

    /** Counts in threes. */
    static final class CountingFast extends Toy {
        @Override
        void calculate(Mailbox<Integer> in) {
            count += 3;
        }
    }

    /** Counts up to a thousand. */
    static final class CountingSoFar extends Toy {
        @Override
        void calculate(Mailbox<Integer> in) {
            if (count < 1_000) {
                count += 1;
            }
        }
    }

    /** Adds, subtracts, multiplies and negates what may be any int. */
    static final class Careless extends Toy {
        @Override
        void calculate(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                count = x + 1;
            } else if (in.size() == 1) {
                count = x - 1;
            } else if (in.size() == 2) {
                count = 2 * x;
            } else if (in.size() == 3) {
                count = -x;
            } else if (in.size() == 4) {
                count = Math.abs(x);
            } else if (in.size() == 5) {
                count = Integer.sum(x, count);
            } else if (in.size() == 6) {
                count = x / -1;
            } else if (in.size() == 7) {
                count = in.min() + 1;
            }
        }
    }

    /** Does the same where there is room for the result. */
    static final class Careful extends Toy {
        @Override
        void calculate(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                total = x + 1L;
            } else if (in.size() == 1) {
                total = 2L * x - count;
            } else if (in.size() == 2) {
                count = x / 2 + x / 3 - 1;
            } else if (in.size() == 3) {
                count = x % 10 - 9;
            } else if (in.size() == 4) {
                count = 60 * in.size() + round() - n();
            } else if (in.size() == 5) {
                count = x / -3;
            } else if (in.size() == 6) {
                count = in.min() / 2 + 1;
            }
        }
    }

    /** Multiplies so that large groups overflow. */
    static final class Large extends Toy {
        @Override
        void calculate(Mailbox<Integer> in) {
            count = 200 * in.size();
        }
    }

    /** Adds a little and a lot for each message. */
    static final class Adding extends Toy {
        @Override
        void calculate(Mailbox<Integer> in) {
            int small = 0;
            int large = 0;
            for (int message : in) {
                small += message > 0 ? 2 : -1;
                large += 1_000_000;
            }
            x = small;
            count = large;
        }
    }

    /** Calculates with a parameter. */
    static final class Tolerant extends RoundProcess<Integer, Integer> {
        @Parameter("any")
        final int f;

        int x;

        Tolerant(int f) {
            this.f = f;
        }

        @Override
        protected void init(Integer input) {
            x = 5 * f - 1_000 * n();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    /** Has a constant that overflows for large parameters. */
    static final class Scaled extends RoundProcess<Integer, Integer> {
        @Parameter("at least 0")
        final int f;

        final int limit;
        boolean isNegative;

        Scaled(int f) {
            this.f = f;
            this.limit = f * 1_000;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                isNegative = limit < 0;
            }
        }

        static final class Claims implements Specification<Scaled> {
            @Override
            public void specify(Spec<Scaled> spec) {
                spec.constrain("f >= 0", p -> p.f >= 0);
                spec.invariant("never negative", g -> g.none(p -> p.isNegative));
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> List<String> overflows(
            Supplier<P> process, Specification<P> specification) {
        return Obligations.of(Reader.create()
                        .read(Protocol.of(process, specification))
                        .orElseThrow())
                .stream()
                .filter(it -> it.kind() == ProofObligation.Kind.IN_RANGE)
                .map(ProofObligation::name)
                .map(name -> name.replaceFirst(" at RangesTest.java:\\d+", ""))
                .toList();
    }

    private static <P extends Toy> List<String> overflows(Supplier<P> process) {
        return overflows(process, spec -> spec.property("one", g -> g.n() > 0));
    }

    @Test
    void every_operation_that_may_overflow_has_an_obligation() {
        assertThat(overflows(Careless::new))
                .containsExactlyInAnyOrder(
                        "Only does not overflow: x(p) + 1 stays within int",
                        "Only does not overflow: x(p) - 1 stays within int",
                        "Only does not overflow: 2*x(p) stays within int",
                        "Only does not overflow: -x(p) stays within int",
                        "Only does not overflow: -x(p) stays within int",
                        "Only does not overflow: ite(x(p) < 0, -x(p), x(p)) stays within int",
                        "Only does not overflow: x(p) + count(p) stays within int",
                        "Only does not overflow: min(p) + 1 stays within int");
        assertThat(overflows(Counting::new)).containsExactly("Only does not overflow: count(p) + 1 stays within int");
        assertThat(overflows(Large::new)).hasSize(1);
        assertThat(overflows(Adding::new)).hasSize(1);
        assertThat(overflows(() -> new Tolerant(1), spec -> spec.property("one", g -> g.n() > 0)))
                .containsExactly(
                        "init does not overflow: 1000*n stays within int",
                        "init does not overflow: 5*f - 1000*n stays within int");
    }

    @Test
    void what_cannot_overflow_by_the_sizes_of_its_numbers_has_none() {
        assertThat(overflows(Careful::new)).isEmpty();
        assertThat(overflows(CountingSoFar::new)).hasSize(1);
    }

    @Test
    void claims_calculate_too() {
        assertThat(overflows(Careful::new, spec -> spec.property("more", g -> g.forAll(p -> p.x + 1 > p.x))))
                .containsExactly("claim \"more\" does not overflow: x(p) + 1 stays within int");
        assertThat(overflows(Careful::new, spec -> spec.property("more", g -> g.forAll(p -> p.x + 1L > p.x))))
                .isEmpty();
    }

    private static <P extends Toy> Report verified(Supplier<P> process, String name, StateClaim<P> invariant) {
        return ToyBudget.verifier().verify(Protocol.of(process, spec -> spec.invariant(name, invariant)));
    }

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Tag("medium")
    @Test
    void a_counter_that_may_wrap_around_leaves_nothing_proved() {
        Report report = verified(CountingFast::new, "not negative", g -> g.forAll(p -> p.count >= 0));

        assertThat(verdict(report, "not negative").isGood()).isFalse();
        assertThat(verdict(report, Obligations.DEFINEDNESS)).isInstanceOf(Verdict.Unknown.class);
        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Tag("medium")
    @Test
    void a_constant_that_overflows_for_some_parameters_leaves_nothing_proved() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Scaled.class, Map.of("f", 1)));

        assertThat(verdict(report, "never negative").isGood()).isFalse();
        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Tag("medium")
    @Test
    void a_claim_that_overflows_is_not_proved() {
        Report report = verified(Careful::new, "more", g -> g.forAll(p -> p.x + 1 > p.x));

        assertThat(verdict(report, "more")).isNotInstanceOf(Verdict.Proved.class);
        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Tag("medium")
    @Test
    void an_invariant_that_bounds_a_counter_proves_that_it_does_not_overflow() {
        assertThat(verified(
                                Counting::new,
                                "a count of rounds",
                                g -> g.forAll(p -> 0 <= p.count && p.count <= g.round()))
                        .exitCode())
                .isZero();
        assertThat(verified(CountingSoFar::new, "few", g -> g.forAll(p -> 0 <= p.count && p.count <= 1_000))
                        .exitCode())
                .isZero();
    }
}
