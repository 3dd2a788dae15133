package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.guards.MiniatureProtocol;
import dev.earshot.verifier.bytecode.interpretation.Constants;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Code that no small case reaches is validated in a copy with small constants. */
class MiniaturesTest {
    abstract static class Guarded extends RoundProcess<Integer, Integer> {
        int x;
        boolean bad;

        abstract boolean isReached();

        @Override
        protected void init(Integer input) {
            x = input;
        }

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
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                if (isReached()) {
                    bad = Math.max(x, 0) > 0;
                }
            }
        }

        static final class Claims implements Specification<Guarded> {
            @Override
            public void specify(Spec<Guarded> spec) {
                spec.invariant("only large groups", g -> g.forAll(p -> !p.bad || g.n() > 5));
            }
        }
    }

    static final class Large extends Guarded {
        private final int limit;

        Large() {
            limit = 400;
        }

        @Override
        boolean isReached() {
            return n() > limit;
        }
    }

    static final class Between extends Guarded {
        @Override
        boolean isReached() {
            long size = n();
            return size > 400 && size < 5_000_000_000L;
        }
    }

    static final class Small extends Guarded {
        static final int LIMIT = limit();

        Small() {
            for (int i = 3; i != 10; i++) {
                x++;
            }
        }

        static int limit() {
            return 1000;
        }

        @Override
        boolean isReached() {
            return n() > 5 && x != Integer.MAX_VALUE && limit() == LIMIT;
        }
    }

    static final class Counted extends Guarded {
        Counted() {
            countTo(10);
        }

        private void countTo(int end) {
            for (int i = 3; i != end; i++) {
                x++;
            }
        }

        @Override
        boolean isReached() {
            return n() > 400;
        }
    }

    static final class Supplied extends Guarded {
        Supplied(boolean bad) {
            this.bad = bad;
        }

        @Override
        boolean isReached() {
            return n() > 400;
        }
    }

    static final class Stated extends Guarded {
        static int limit() {
            return 6;
        }

        @Override
        boolean isReached() {
            return n() > limit();
        }

        static final class Claims implements Specification<Stated> {
            @Override
            public void specify(Spec<Stated> spec) {
                spec.leaveOut(Guarded.Claims.class);
                for (int i = 3; i != limit(); i++) {
                    spec.property("claim " + i, g -> g.n() > 0);
                }
            }
        }
    }

    @Test
    void the_bound_of_a_loop_that_states_claims_stays() {
        Protocol<?> copy =
                scaled(Protocol.of(Stated::new)).get(0).load().orElseThrow().protocol();

        assertThat(copy.spec().claims()).hasSize(3);
    }

    private static List<MiniatureProtocol> scaled(Protocol<?> protocol) {
        return MiniatureProtocol.scaled(protocol, Reader.create().read(protocol).trace());
    }

    private static Object staticField(Class<?> type, String name) {
        try {
            return Constants.value(type.getDeclaredField(name), null);
        } catch (NoSuchFieldException e) {
            throw new LinkageError(name, e);
        }
    }

    private static Report verified(Protocol<?> protocol) {
        return new Verifier(ToyBudget.limited(Options.usual()), Progress.none(), Reader.create()).verify(protocol);
    }

    @Test
    void small_constants_the_ends_of_types_static_initialisers_and_the_loops_of_constructors_stay() {
        assertThat(scaled(Protocol.of(Small::new)))
                .map(MiniatureProtocol::toString)
                .containsExactly("a copy of the code with 2 for 1000");
        assertThat(scaled(Protocol.of(Small::new))
                        .get(0)
                        .load()
                        .orElseThrow()
                        .protocol()
                        .make())
                .hasFieldOrPropertyWithValue("x", 7)
                .extracting(copy -> staticField(copy.getClass(), "LIMIT"))
                .isEqualTo(1000);
        assertThat(scaled(Protocol.of(Between::new)))
                .map(MiniatureProtocol::toString)
                .containsExactly(
                        "a copy of the code with 2 for 400, 2 for 5000000000",
                        "a copy of the code with 2 for 400, 4 for 5000000000");
    }

    @Test
    void the_bound_of_a_loop_in_a_construction_stays_wherever_it_is_written() {
        assertThat(scaled(Protocol.of(Counted::new)))
                .map(MiniatureProtocol::toString)
                .containsExactly("a copy of the code with 2 for 400");
    }

    @Tag("medium")
    @Test
    void a_claim_is_proved_although_it_is_false_of_the_copy() {
        Report report = verified(Protocol.of(Large::new));

        assertThat(report.exitCode()).isZero();
        assertThat(report.notes()).noneMatch(note -> note.contains("a copy of the code"));
    }

    @Tag("medium")
    @Test
    void a_copy_that_cannot_be_made_is_told() {
        Report report = verified(Protocol.of(() -> new Supplied(false)));

        assertThat(report.exitCode()).isZero();
        assertThat(report.notes()).anyMatch(note -> note.endsWith("2 for 400 cannot be made or read"));
        assertThat(report.details().notes().forAuthors())
                .singleElement()
                .asString()
                .matches(
                        "code behind a large number at MiniaturesTest.java:\\d+ may not be validated, since Supplied cannot"
                                + " be copied from its class and its final fields");
    }

    @Tag("medium")
    @Test
    void a_misreading_behind_a_large_constant_is_caught() {
        Map.of(Large.class, "2 for 400, what", Between.class, "4 for 5000000000, what")
                .forEach((type, copy) -> assertThatThrownBy(
                                () -> PlantedMisreading.maxAsMin(() -> verified(Protocol.of(type, Map.of()))))
                        .hasMessageContaining(copy)
                        .hasMessageContaining("differs from what the code does"));
    }
}
