package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.IntTerm;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.Adversaries.OfNumbers;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.SenderUse;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.Searches;
import java.io.Serializable;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Code that calls any() or maxBy() is symmetric for every n, but only where it never matters what they take. */
class PicksTest {
    private static ExplorationOptions three() {
        return ExplorationOptions.of(3).withValues(3).withRounds(1);
    }

    /** Too many to try all names. */
    private static ExplorationOptions six() {
        return ExplorationOptions.of(6).withRounds(1);
    }

    record Pair(int half, int value) {}

    /** Ordered by a part of what it holds. */
    record ByHalf(int half, int value) implements Comparable<ByHalf> {
        @Override
        public int compareTo(ByHalf other) {
            return Integer.compare(half, other.half);
        }
    }

    /** Each beats the one before it, and 0 beats 2. */
    record Cyclic(int value) implements Comparable<Cyclic> {
        @Override
        public int compareTo(Cyclic other) {
            return value == other.value ? 0 : value == (other.value + 1) % 3 ? 1 : -1;
        }
    }

    abstract static class OfPairs extends Adversary<Pair> {
        @Override
        Pair say() {
            return new Pair(x / 2, x);
        }
    }

    static final class AnyOfEqual extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = in.exists(m -> m == 1) ? in.any(m -> m == 1) : 0;
        }
    }

    /** The messages that qualify differ, but not in the part that it keeps. */
    static final class SamePartOfTies extends OfPairs {
        @Override
        void hear(Mailbox<Pair> in) {
            got = in.isComplete() ? in.maxBy(Pair::half).half() : got;
        }
    }

    static final class TiesBroken extends OfPairs {
        @Override
        void hear(Mailbox<Pair> in) {
            got = in.isComplete() ? in.maxBy(Pair::half, Pair::value).value() : got;
        }
    }

    static final class First extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = in.isComplete() ? in.any() : got;
        }
    }

    static final class FirstByAPart extends OfPairs {
        @Override
        void hear(Mailbox<Pair> in) {
            got = in.isComplete() ? in.where(m -> m.half() == 0).any().value() : got;
        }
    }

    static final class OtherPartOfTies extends OfPairs {
        @Override
        void hear(Mailbox<Pair> in) {
            got = in.isComplete() ? in.maxBy(Pair::half).value() : got;
        }
    }

    static final class TiesBrokenByAPart extends OfPairs {
        @Override
        void hear(Mailbox<Pair> in) {
            got = in.isComplete()
                    ? in.maxBy(m -> 0, m -> new ByHalf(m.half(), m.value())).value()
                    : got;
        }
    }

    static final class TiesBrokenInACycle extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = in.isComplete() ? in.maxBy(m -> 0, Cyclic::new) : got;
        }
    }

    static final class ThrowsUnlessZeroIsFirst extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = in.exists(m -> m == 0) ? in.any(m -> 1 / (m == 0 ? 1 : 0) == 1) : got;
        }
    }

    /** It notices the order 1, 0, 2, which is neither ascending nor descending nor a rotation of the first. */
    static final class OneOrderOfThree extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = in.countOf(0) == 1 && in.countOf(2) == 1 && in.any() == 1 && in.any(m -> m != 1) == 0 ? 1 : 0;
        }
    }

    /** It notices 0, 1, 0, where equal messages do not stand side by side. */
    static final class Iterates extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            int changes = 0;
            int last = in.isEmpty() ? 0 : in.any();
            for (int m : in) {
                changes += m == last ? 0 : 1;
                last = m;
            }
            got = changes == 2 && in.count(m -> m == 2) == 0 ? 1 : 0;
        }
    }

    /** So does this: NaNs tie, and keep the order of their senders. */
    static final class RanksNotNumbers extends OfNumbers {
        private static final long NAN = 0x7ff8000000000000L;

        @Override
        void hear(Mailbox<Integer> in) {
            if (in.isComplete() && in.count(m -> m == 0) == 2 && in.exists(m -> m == 1)) {
                double second = in.smallest(2, m -> Double.longBitsToDouble(NAN + m));
                got = Double.doubleToRawLongBits(second) == NAN + in.any(m -> m == 1) ? 1 : 0;
            }
        }
    }

    static final class TossesInACondition extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            Mailbox<Integer> some = in.where(m -> coin());
            got = some.exists(m -> m == 1) ? some.any(m -> m == 1) : 0;
        }
    }

    /** A key that beats every other, so that the last message wins. */
    interface Key extends Comparable<Key>, Serializable {}

    /** It notices 0, 1, 0 by a key that is a lambda, which no code of the process makes. */
    static final class IsHandedAKey<K> extends OfNumbers {
        private final K key;

        IsHandedAKey(K key) {
            this.key = key;
        }

        @Override
        void hear(Mailbox<Integer> in) {
            if (in.isComplete() && in.count(m -> m == 0) == 2 && in.exists(m -> m == 1)) {
                got = in.any() == 0 && in.maxBy(m -> 0, m -> (Key) key) == 0 ? 1 : 0;
            }
        }
    }

    /** It notices 0, 1, 0 by such a lambda that counts the messages. */
    static final class IsHandedACounter<C> extends OfNumbers {
        private final C counter;

        IsHandedACounter(C counter) {
            this.counter = counter;
        }

        @Override
        @SuppressWarnings("unchecked")
        void hear(Mailbox<Integer> in) {
            if (in.isComplete() && in.count(m -> m == 0) == 2) {
                got = 0;
                int second = in.where(m -> ((IntTerm<OfNumbers>) counter).of(this) == 1)
                        .any();
                got = second == 1 ? 1 : 0;
            }
        }
    }

    /** Counts in a method that is not the lambda's own. */
    interface Counter extends IntTerm<OfNumbers> {
        int step();

        @Override
        default int of(OfNumbers process) {
            process.got += step();
            return process.got - step();
        }
    }

    static final class AsksItsPlace extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = position() == 0 && in.exists(m -> m == 1) ? in.any(m -> m == 1) : 0;
        }
    }

    static final class WaitsUnlessOneIsFirst extends OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Integer>() {
                @Override
                public void send(Outbox<Integer> out) {
                    out.broadcast(x);
                }

                @Override
                public void update(Mailbox<Integer> in) {}

                @Override
                public boolean enough(Mailbox<Integer> in) {
                    // only another's message makes it throw
                    return 1 / (x == 0 && in.any() == 1 ? 0 : 1) == 1;
                }
            });
        }
    }

    private static <P extends Adversary<?>> Specification<P> claims() {
        return spec -> {
            spec.property("nobody gets 1", g -> g.none(p -> p.got == 1));
            spec.property("no 0 gets 1", g -> g.none(p -> p.x == 0 && p.got == 1));
            spec.property("no 1 gets 0", g -> g.none(p -> p.x == 1 && p.got == 0));
            spec.property("all get alike", g -> g.forAll(p -> g.forAll(q -> p.got < 0 || q.got < 0 || p.got == q.got)));
        };
    }

    /** All hear the same, which keeps the searches small. */
    private static <P extends Adversary<?>> Named<Protocol<P>> protocol(Supplier<P> maker) {
        return Named.of(maker.get().getClass().getSimpleName(), Protocol.of(maker, spec -> {
            spec.assume(PerRound.uniform());
            PicksTest.<P>claims().specify(spec);
        }));
    }

    static Stream<Named<?>> alike() {
        return Stream.of(protocol(AnyOfEqual::new), protocol(SamePartOfTies::new), protocol(TiesBroken::new));
    }

    /** These go by the order of senders, also with two values. */
    static Stream<Named<?>> byOrder() {
        return Stream.of(
                protocol(First::new),
                protocol(FirstByAPart::new),
                protocol(OtherPartOfTies::new),
                protocol(TiesBrokenByAPart::new),
                protocol(ThrowsUnlessZeroIsFirst::new));
    }

    static Stream<Named<?>> unlike() {
        Key last = other -> 1;
        IntTerm<OfNumbers> counter = p -> p.got++;
        Counter byDefault = () -> 1;
        return Stream.concat(
                byOrder(),
                Stream.of(
                        protocol(TiesBrokenInACycle::new),
                        protocol(OneOrderOfThree::new),
                        protocol(Iterates::new),
                        protocol(RanksNotNumbers::new),
                        protocol(TossesInACondition::new),
                        protocol(() -> new IsHandedAKey<>(last)),
                        protocol(() -> new IsHandedACounter<>(counter)),
                        protocol(() -> new IsHandedACounter<>(byDefault)),
                        protocol(AsksItsPlace::new)));
    }

    private static Map<String, Integer> depths(Searches.Done<?> done) {
        Map<String, Integer> depths = new HashMap<>();
        for (int i = 0; i < done.plan().setup().claims().size(); i++) {
            depths.put(
                    done.plan().setup().claims().get(i).name(), done.findings().depth(i));
        }
        depths.put("definedness", done.findings().undefinedDepth());
        depths.values().removeIf(depth -> depth == Findings.NEVER);
        return depths;
    }

    private static Map<String, Integer> ofReference(Protocol<?> protocol) {
        return ReferenceExplorer.explore(protocol, three(), EnumSet.of(Keeps.ROUND_NUMBER))
                .depths();
    }

    private static Searches.Done<?> search(Protocol<?> protocol, ExplorationOptions options) {
        return new Searches<>(Setup.of(protocol, options)).run();
    }

    @ParameterizedTest
    @MethodSource("alike")
    void a_pick_that_never_matters_leaves_processes_alike(Protocol<?> protocol) {
        Searches.Done<?> plain = search(protocol, six().withoutRenaming());

        Searches.Done<?> merged = search(protocol, six());

        assertThat(merged.search().tally().states())
                .isEqualTo(plain.search().tally().states());
        assertThat(merged.search().tally().orbits())
                .isLessThan(plain.search().tally().orbits());
        assertThat(depths(merged)).isEqualTo(depths(plain));
        assertThat(depths(search(protocol, three()))).isEqualTo(ofReference(protocol));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("unlike")
    void code_that_only_looks_alike_keeps_the_verdicts_of_the_reference(Protocol<?> protocol) {
        Searches.Done<?> done = search(protocol, three());

        assertThat(done.plan().doubt()).isEmpty();
        assertThat(done.plan().triesPicks()).isFalse();
        assertThat(depths(done)).isNotEmpty().isEqualTo(ofReference(protocol));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("byOrder")
    void a_pick_that_matters_keeps_six_processes_apart(Protocol<?> protocol) {
        Searches.Done<?> done = search(protocol, six());

        assertThat(done.plan().symmetric()).isFalse();
        assertThat(depths(done)).isEqualTo(depths(search(protocol, six().withoutRenaming())));
    }

    @Test
    void the_reference_catches_a_criterion_that_overlooks_picks() {
        Protocol<First> protocol = protocol(First::new).getPayload();
        CodeFacts generous =
                new CodeFacts(false, false, false, false, false, SenderUse.CHOICES, false, Optional.empty());

        Searches.Done<First> done = new Searches<>(Setup.of(protocol, three()), generous, true).run();

        assertThat(ofReference(protocol)).containsKey("no 0 gets 1");
        assertThat(depths(done)).doesNotContainKey("no 0 gets 1");
    }

    @Test
    void enough_is_asked_in_every_order() {
        assertThatThrownBy(() -> search(protocol(WaitsUnlessOneIsFirst::new).getPayload(), six()))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining(".enough threw");
    }
}
