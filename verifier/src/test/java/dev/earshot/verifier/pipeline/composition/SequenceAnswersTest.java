package dev.earshot.verifier.pipeline.composition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.variation.Weakening;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the author of a sequence is told. */
class SequenceAnswersTest {
    static final class Called extends Sequence<Integer, Integer, Toys.Constant, Toys.Echo<Integer>> {
        @Parameter("a number")
        final int f;

        Called(int f) {
            super(asked(new Toys.Constant(f)), 1, new Toys.Echo<>());
            this.f = f;
        }

        private static Toys.Constant asked(Toys.Constant part) {
            part.init(0);
            return part;
        }
    }

    static final class Written extends Sequence<Integer, Integer, Toys.Constant, Toys.Echo<Integer>> {
        @Parameter("a number")
        final int f;

        Written(int f) {
            super(changed(new Toys.Constant(f)), 1, new Toys.Echo<>());
            this.f = f;
        }

        private static Toys.Constant changed(Toys.Constant part) {
            part.unused = 1;
            return part;
        }
    }

    static final class Peeked extends Sequence<Integer, Integer, Toys.Constant, Toys.Echo<Integer>> {
        @Parameter("a number")
        final int f;

        Peeked(int f) {
            super(new Toys.Constant(new Toys.Constant(f).f), 1, new Toys.Echo<>());
            this.f = f;
        }
    }

    static final class Chosen extends Sequence<Integer, Integer, Toys.Constant, Toys.Echo<Integer>> {
        @Parameter("a number")
        final int f;

        Chosen(int f) {
            super(f == 3 ? new Toys.Constant(3) : new Toys.Constant(0), 1, new Toys.Echo<>());
            this.f = f;
        }
    }

    /** Decides how many it has heard. */
    static final class Counting extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(in.size());
            }
        }

        static final class Claims implements Specification<Counting> {
            @Override
            public void specify(Spec<Counting> spec) {
                spec.assume(PerRound.noSplit());
            }
        }
    }

    static final class Recounting extends Sequence<Integer, Integer, Counting, Counting> {
        Recounting() {
            super(new Counting(), 1, new Counting());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Called.class, Written.class, Peeked.class})
    void a_part_that_is_used_before_it_is_joined_is_refused_by_its_name(Class<?> type) {
        assertThat(Reader.create()
                        .read(Protocol.of(type, Map.of("f", 1)))
                        .refusals()
                        .toString())
                .contains("a new Constant is used before it is a part of a sequence; pass it to super unchanged")
                .doesNotContain("Unbuilt");
    }

    @Test
    void a_choice_between_two_new_parts_is_refused_by_their_names() {
        assertThat(Reader.create()
                        .read(Protocol.of(Chosen.class, Map.of("f", 1)))
                        .refusals()
                        .toString())
                .contains("this is a new Constant or a new Constant, depending on the path");
    }

    @Tag("heavy")
    @Test
    void a_weaker_assumption_of_one_part_is_not_made_of_another_with_the_same_rounds() {
        Protocol<Recounting> both = Protocol.of(Recounting::new);
        Protocol<Recounting> onlyFirst = both.withClaims(spec -> {
            spec.include(both.spec(), name -> !name.equals("second Counting: no-split"));
            spec.invariant("first hears", g -> g.none(p -> p.first().decided(0)));
            spec.step(
                    "second hears",
                    (before, after) -> after.none(p -> p.second().decided(0)));
        });

        assertThat(needs(onlyFirst, "first hears")).containsExactly(List.of("non-empty"), List.of());
        assertThat(needs(onlyFirst, "second hears")).containsExactly(List.of(), List.of("non-empty"));
    }

    private static List<List<String>> needs(Protocol<Recounting> protocol, String claim) {
        Protocol<Recounting> alone = protocol.withClaims(
                spec -> spec.include(protocol.spec(), name -> name.equals(claim) || !name.endsWith(" hears")));
        return new Weakening<>(alone, Set.of(claim), ToyBudget.verifier(10))
                .all().rounds().stream().map(Weakening.RoundNeed::predicates).toList();
    }
}
