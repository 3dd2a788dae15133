package dev.earshot.verifier.pipeline.composition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.ValuesNeeded;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** In a sequence, the code and the claims of a part mean what they do on their own. */
class PartsApartTest {
    abstract static class Silent<I, O> extends DecidingProcess<I, O> {
        I x;

        abstract void step();

        @Override
        protected void init(I input) {
            x = input;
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
                step();
            }
        }
    }

    static final class Outer extends Silent<Integer, Integer> {
        @Override
        void step() {
            decide(x);
        }

        final class Inner extends Silent<Integer, Integer> {
            @Override
            void step() {
                Outer.this.x = 1;
            }
        }
    }

    static final class Entangled extends Sequence<Integer, Integer, Outer, Outer.Inner> {
        Entangled(Outer first) {
            super(first, 1, first.new Inner());
        }
    }

    @Test
    void a_part_cannot_reach_the_other_through_an_enclosing_object() {
        assertThatThrownBy(() -> Protocol.of(() -> new Entangled(new Outer())))
                .hasMessage("the second part of " + Entangled.class.getName()
                        + " refers to an enclosing Outer, through which the parts could share state;"
                        + " make Inner a static class");
    }

    static final class Giver extends Silent<Integer, Giver.Clock> {
        @Override
        void step() {
            decide(new Clock());
        }

        final class Clock {
            int now() {
                return round();
            }
        }
    }

    static final class Taker extends Silent<Giver.Clock, Integer> {
        @Override
        void step() {
            decide(x.now());
        }
    }

    static final class Lending extends Sequence<Integer, Integer, Giver, Taker> {
        Lending() {
            super(new Giver(), 1, new Taker());
        }
    }

    @Test
    void an_inner_object_of_the_first_part_is_not_read_as_one_of_the_second() {
        assertThat(Reader.create().read(Protocol.of(Lending::new)).refusals().toString())
                .contains("an object refers to a process that is not known here");
    }

    static final class Abstainer extends Silent<Integer, Optional<Integer>> {
        @Override
        void step() {
            decide(Optional.empty());
        }
    }

    static final class Counter<V> extends Silent<V, V> {
        @Override
        void step() {
            decide(x);
        }

        static final class Claims<V> implements Specification<Counter<V>> {
            @Override
            public void specify(Spec<Counter<V>> spec) {
                spec.invariant("some value", g -> g.distinct(p -> p.x) >= 1);
                spec.property("two at most", Consensus.atMost(2));
                spec.step("undecided", (before, after) -> after.none(p -> p.decided()));
            }
        }
    }

    static final class Uncounted extends Sequence<Integer, Optional<Integer>, Abstainer, Counter<Optional<Integer>>> {
        Uncounted() {
            super(new Abstainer(), 1, new Counter<>());
        }
    }

    @Test
    void a_proof_for_any_value_is_not_used_for_options() {
        Protocol<Uncounted> whole = Protocol.of(Uncounted::new);

        assertThat(new SequentialCompositionRule<>(whole, Reader.create().read(whole), SequenceSide.SECOND).obstacle())
                .hasValue("it takes every value to count in distinct(), and an empty Optional does not");
    }

    record Unordered(int value) {}

    static final class Wrapper extends Silent<Integer, Unordered> {
        @Override
        void step() {
            decide(new Unordered(x));
        }
    }

    static final class Asker<V> extends Silent<V, Boolean> {
        @Override
        void step() {
            decide(x instanceof Comparable);
        }
    }

    static final class Asking extends Sequence<Integer, Boolean, Wrapper, Asker<Unordered>> {
        Asking() {
            super(new Wrapper(), 1, new Asker<>());
        }
    }

    @Test
    void a_part_may_not_find_out_that_its_values_have_no_order() {
        assertThat(Reader.create().read(Protocol.of(Asking::new)).refusals().toString())
                .contains("the proof of a part takes its values to be Comparable");
    }

    static final class Hashing extends Sequence<Integer, Integer, Outer, Outer> {
        Hashing() {
            super(new Outer(), 1, new Outer());
        }

        @Override
        protected Optional<Integer> output() {
            return super.output().map(it -> Integer.reverse(it));
        }
    }

    @Test
    void an_unreadable_output_is_refused_at_the_line_of_its_author() {
        assertThat(Reader.create().read(Protocol.of(Hashing::new)).refusals())
                .singleElement()
                .asString()
                .startsWith("PartsApartTest.java:")
                .contains("Integer.reverse")
                .doesNotContain("SequenceDriver");
    }

    static final class Counting extends Sequence<Integer, Integer, Outer, Counter<Integer>> {
        Counting() {
            super(new Outer(), 3, new Counter<>());
        }
    }

    @Test
    void a_claim_of_the_second_part_does_not_hold_by_a_search_that_ends_before_it() {
        assertThat(explored("Counter: some value", 2)).isInstanceOf(Exploration.NotRefuted.class);
        assertThat(explored("Counter: some value", 3)).isInstanceOf(Exploration.Holds.class);
        assertThat(explored("Counter: undecided", 3)).isInstanceOf(Exploration.NotRefuted.class);
        assertThat(explored("Counter: undecided", 4)).isInstanceOf(Exploration.Refuted.class);
    }

    private static Exploration explored(String claim, int rounds) {
        return Explorer.explore(
                Protocol.of(Counting::new),
                ExplorationOptions.of(1).withClaims(claim).withRounds(rounds));
    }

    @Test
    void a_claim_of_a_part_gets_enough_values_to_be_false() {
        assertThat(ValuesNeeded.of(Protocol.of(Counting::new), 3, Set.of("Counter: two at most"))
                        .usual())
                .isEqualTo(3);
    }
}
