package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class UnreadCountersTest {
    abstract static class Counting extends RoundProcess<Integer, Integer> {
        int lost;
        int other;
        boolean bad;

        abstract void count(Mailbox<Integer> in);

        @Override
        protected void init(Integer input) {}

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step());
        }

        final class Step extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                count(in);
            }
        }
    }

    static final class Unread extends Counting {
        @Override
        void count(Mailbox<Integer> in) {
            lost += in.isEmpty() ? 7 : n() - in.size();
        }
    }

    static final class InLoop extends Counting {
        @Override
        void count(Mailbox<Integer> in) {
            for (int m : in) {
                if (m == 0) {
                    lost++;
                }
            }
        }
    }

    /** The comparison is read as false, so no term shows that the counter is read. */
    static final class Compared extends Counting {
        @Override
        void count(Mailbox<Integer> in) {
            int before = lost;
            lost += 7;
            bad = lost < before;
        }
    }

    static final class Passed extends Counting {
        @Override
        void count(Mailbox<Integer> in) {
            other = (lost += 7);
            bad = other < 0;
        }
    }

    static final class BesideAnother extends Counting {
        @Override
        void count(Mailbox<Integer> in) {
            lost += 7;
            other += 3;
            bad = other + 1 < other;
        }
    }

    /** Both sums are too long to be quoted, and stand on one line, so their obligations have one name. */
    static final class OnOneLine extends Counting {
        @Override
        void count(Mailbox<Integer> in) {
            int k = 30 * in.size() + (in.has(id()) ? 1 : 0) + (in.has(left()) ? 2 : 0) + (in.has(right()) ? 4 : 0);
            if (bad) {
                lost--;
                other--;
            }
            for (int i = 0; i < 1; lost += k, other += k) {
                i++;
            }
        }
    }

    /** The large constant in the second round calls for the ranges of all fields, and the sum before it fits no int. */
    static final class AcrossRounds extends Counting {
        boolean hit;

        @Override
        protected void init(Integer input) {
            lost = input;
            other = input;
        }

        @Override
        void count(Mailbox<Integer> in) {
            hit = phase() == 5000;
            if (hit) {
                lost += 2_000_000_000;
                lost += 2_000_000_000;
                lost += 2_000_000_000;
            }
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step(), new Judge());
        }

        final class Judge extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                bad = hit && other < Integer.MAX_VALUE;
            }
        }
    }

    private static <P extends Counting> Report verified(Supplier<P> maker, Condition<P> claim) {
        return new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.none())
                .inferring(true)
                .verify(Protocol.of(maker, spec -> spec.invariant("claim", g -> g.forAll(claim))));
    }

    private static Verdict verdict(Report report) {
        return report.claims().stream()
                .filter(it -> it.name().equals("claim"))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Test
    void the_overflow_is_reported_and_holds_back_no_claim() {
        for (Report report : List.of(verified(Unread::new, p -> !p.bad), verified(InLoop::new, p -> !p.bad))) {
            assertThat(verdict(report)).isInstanceOf(Verdict.Proved.class);
            assertThat(report.exitCode()).isEqualTo(2);
        }
    }

    @Test
    void a_counter_that_the_code_reads_holds_back_every_claim() {
        assertThat(verdict(verified(Compared::new, p -> !p.bad))).isInstanceOf(Verdict.Given.class);
        assertThat(verdict(verified(Passed::new, p -> !p.bad))).isNotInstanceOf(Verdict.Proved.class);
        assertThat(verdict(verified(BesideAnother::new, p -> !p.bad))).isInstanceOf(Verdict.Given.class);
    }

    @Test
    void no_later_round_assumes_that_the_counter_fits_its_type() {
        assertThat(verdict(verified(AcrossRounds::new, p -> !p.bad)))
                .isInstanceOfAny(Verdict.Unknown.class, Verdict.NotInductive.class);
    }

    @Test
    void two_sums_with_one_name_keep_their_obligations() {
        assertThat(verified(OnOneLine::new, p -> !p.bad).exitCode()).isEqualTo(2);
    }

    @Test
    void a_counter_that_a_claim_reads_holds_back_that_claim() {
        assertThat(verdict(verified(Unread::new, p -> p.lost >= 0))).isInstanceOf(Verdict.Given.class);
    }
}
