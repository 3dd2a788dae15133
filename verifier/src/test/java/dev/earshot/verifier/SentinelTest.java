package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.validation.Validator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ends of int and long are numbers like others: code takes them for "nothing yet". */
class SentinelTest {
    abstract static class Toy<V> extends RoundProcess<V, V> {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<V> output() {
            return Optional.empty();
        }

        abstract V mine();

        abstract void heard(Mailbox<V> in);

        final class Only extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(mine());
            }

            @Override
            public void update(Mailbox<V> in) {
                heard(in);
            }
        }
    }

    /** Keeps the smallest number that it has heard. */
    static final class OfLong extends Toy<Long> {
        long x;
        long best = Long.MAX_VALUE;

        @Override
        protected void init(Long input) {
            x = input;
        }

        @Override
        Long mine() {
            return x;
        }

        @Override
        void heard(Mailbox<Long> in) {
            if (!in.isEmpty() && in.min() < best) {
                best = in.min();
            }
        }
    }

    /** The same of ints. */
    static final class OfInt extends Toy<Integer> {
        int x;
        int best = Integer.MAX_VALUE;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        Integer mine() {
            return x;
        }

        @Override
        void heard(Mailbox<Integer> in) {
            if (!in.isEmpty() && in.min() < best) {
                best = in.min();
            }
        }
    }

    /** Keeps beside ints the phase of the last one, a long. */
    static final class Stamped extends Toy<Integer> {
        int x;
        long last = Long.MIN_VALUE;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        Integer mine() {
            return x;
        }

        @Override
        void heard(Mailbox<Integer> in) {
            if (!in.isEmpty() && last < phase()) {
                last = phase();
                x = in.min();
            }
        }
    }

    static final class Ends extends Toy<Long> {
        long x;
        boolean smallest;
        boolean largest;
        boolean beyond;

        @Override
        protected void init(Long input) {
            x = input;
        }

        @Override
        Long mine() {
            return x;
        }

        @Override
        void heard(Mailbox<Long> in) {
            smallest |= x == Long.MIN_VALUE || in.exists(m -> m <= Long.MIN_VALUE);
            largest |= x == Long.MAX_VALUE || in.exists(m -> !(m < Long.MAX_VALUE));
            beyond |= x > Long.MAX_VALUE || in.exists(m -> m < Long.MIN_VALUE);
        }
    }

    @Test
    void what_is_read_of_comparisons_with_the_ends_of_long_is_what_runs() {
        Protocol<Ends> protocol = Protocol.of(Ends::new);

        Validator.validate(protocol, Reader.create().read(protocol).orElseThrow(), 1, 300);
    }

    @Tag("medium")
    @Test
    void a_claim_about_the_end_of_long_is_proved_or_refuted_by_a_run() {
        Report report = ToyBudget.verifier().verify(Protocol.of(OfLong::new, spec -> {
            spec.invariant("heard", g -> g.forAll(p -> p.best == Long.MAX_VALUE || g.exists(q -> q.x <= p.best)));
            spec.property("never 7", g -> g.none(p -> p.best == 7));
        }));

        assertProvedAndRefuted(report);
    }

    @Tag("medium")
    @Test
    void a_claim_about_the_end_of_int_is_proved_or_refuted_by_a_run() {
        Report report = ToyBudget.verifier().verify(Protocol.of(OfInt::new, spec -> {
            spec.invariant("heard", g -> g.forAll(p -> p.best == Integer.MAX_VALUE || g.exists(q -> q.x <= p.best)));
            spec.property("never 7", g -> g.none(p -> p.best == 7));
        }));

        assertProvedAndRefuted(report);
    }

    @Tag("medium")
    @Test
    void a_sentinel_of_long_is_no_input_of_int() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Stamped::new, spec -> {
            spec.invariant("stamped", g -> g.forAll(p -> p.last == Long.MIN_VALUE || p.last >= 0));
            spec.property("never 1", g -> g.none(p -> p.last == 1));
        }));

        assertProvedAndRefuted(report);
    }

    @Tag("medium")
    @Test
    void a_claim_that_adds_to_the_end_of_long_is_left_open() {
        Report report = ToyBudget.verifier().verify(Protocol.of(OfLong::new, spec -> {
            spec.invariant("next", g -> g.forAll(p -> p.best == Long.MAX_VALUE || Math.max(p.best + 1, p.x) > p.best));
        }));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Refuted);
    }

    private static void assertProvedAndRefuted(Report report) {
        assertThat(report.claims().get(0).verdict()).isInstanceOf(Verdict.Proved.class);
        assertThat(report.claims().get(1).verdict()).isInstanceOf(Verdict.Refuted.class);
    }
}
