package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Asking whether a round has heard enough changes nothing, or nothing is proved. */
class EnoughTest {
    /** Sends its input, and keeps the input of somebody it hears. */
    abstract static class Toy extends RoundProcess<Integer, Integer> {
        int x;
        boolean changed;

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

        abstract boolean isEnough(Mailbox<Integer> in);

        final class Only extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty()) {
                    x = in.min();
                }
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return isEnough(in);
            }
        }
    }

    /** Changes something when a sum wraps around, which no mathematical integer does. */
    static final class Wrapping extends Toy {
        @Override
        boolean isEnough(Mailbox<Integer> in) {
            if (x + 1 < x) {
                changed = true;
            }
            return in.isComplete();
        }
    }

    static final class Careful extends Toy {
        @Override
        boolean isEnough(Mailbox<Integer> in) {
            return !in.isEmpty() && in.min() > 3 || 2 * in.size() > n();
        }
    }

    /** Throws when it is asked before anything was heard. */
    static final class Hasty extends Toy {
        @Override
        boolean isEnough(Mailbox<Integer> in) {
            return in.min() > 3 && 2 * in.size() > n();
        }
    }

    /** Throws unless it is asked by an engine that waits for a majority first. */
    static final class Waiting extends Toy {
        @Override
        boolean isEnough(Mailbox<Integer> in) {
            return in.min() > 3;
        }
    }

    /** Cannot be read, and changes nothing. */
    static final class Halving extends Toy {
        @Override
        boolean isEnough(Mailbox<Integer> in) {
            return in.size() > Math.sqrt(n());
        }
    }

    private static <P extends Toy> Specification<P> unchanged() {
        return spec -> spec.invariant("unchanged", g -> g.none(p -> p.changed));
    }

    private static <P extends Toy> Report report(Supplier<P> process, Specification<P> claims) {
        return ToyBudget.verifier().verify(Protocol.of(process, claims));
    }

    private static <P extends Toy> Specification<P> amongMajorities() {
        return spec -> {
            spec.assume(PerRound.majority());
            EnoughTest.<P>unchanged().specify(spec);
        };
    }

    private static List<String> open(Report report) {
        return report.claims().stream()
                .flatMap(it -> it.obligations().stream())
                .filter(it -> !it.verdict().isGood())
                .map(it -> it.name().replaceAll("[0-9]+", "…"))
                .toList();
    }

    @Tag("medium")
    @Test
    void what_changes_something_where_an_integer_overflows_leaves_nothing_proved() {
        Report report = report(Wrapping::new, unchanged());

        assertThat(report.exitCode()).isNotZero();
        assertThat(open(report))
                .containsExactly("enough() of Only does not overflow at EnoughTest.java:…: x(p) + … stays within int");
        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Proved);
    }

    @Tag("medium")
    @Test
    void what_tests_first_is_proved_with_and_without_assumptions() {
        assertThat(report(Careful::new, unchanged()).exitCode()).isZero();
        assertThat(report(Careful::new, amongMajorities()).exitCode()).isZero();
    }

    @Tag("medium")
    @Test
    void what_throws_on_what_was_heard_so_far_leaves_nothing_proved() {
        String failing =
                "enough() of Only is defined at EnoughTest.java:…: the mailbox is not empty where min() is called";

        Report report = report(Hasty::new, unchanged());

        assertThat(open(report)).containsExactly(failing);
        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Proved);
        // what is assumed of a whole round need not hold of what was heard so far
        assertThat(open(report(Hasty::new, amongMajorities()))).containsExactly(failing);
    }

    @Test
    void what_is_enforced_holds_before_it_is_asked() {
        Report report = report(Waiting::new, spec -> {
            spec.enforce("majority", (p, heard) -> 2 * heard > p.n());
            EnoughTest.<Waiting>unchanged().specify(spec);
        });

        assertThat(report.exitCode()).isZero();
    }

    @Tag("medium")
    @Test
    void what_cannot_be_read_leaves_nothing_proved() {
        Report report = report(Halving::new, unchanged());

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(open(report)).containsExactly("enough() of Only is defined");
        assertThat(report.claims()).noneMatch(it -> it.verdict() instanceof Verdict.Proved);
        assertThat(report.claims().get(0).verdict().toString())
                .contains(
                        "there is no proof of \"nothing throws\" in enough() of Only, since verify cannot read that code");
    }
}
