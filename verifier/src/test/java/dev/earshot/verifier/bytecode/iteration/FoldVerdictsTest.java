package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.adversarial.Gathered;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proof assumes neither an order of the messages nor that a loop is free of faults. */
@Tag("medium")
class FoldVerdictsTest {
    public static final class First<V extends Comparable<V>> extends Folding<V> {
        public First() {}

        @Override
        protected void update(Mailbox<M<V>> in) {
            g = in.senders();
            who = g.stream().findFirst().orElse(null);
        }

        static final class Claims<V extends Comparable<V>> implements Specification<First<V>> {
            @Override
            public void specify(Spec<First<V>> spec) {
                spec.step(
                        "a member",
                        (a, b) -> b.forAll(p -> p.g.isEmpty() || p.g.stream().anyMatch(q -> q.equals(p.who))));
                spec.step(
                        "the same",
                        (a, b) -> b.forAll(p -> b.forAll(q -> !p.g.equals(q.g) || Objects.equals(p.who, q.who))));
            }
        }
    }

    /** Throws in its second iteration. */
    public static final class LateNull<V extends Comparable<V>> extends Folding<V> {
        public LateNull() {}

        @Override
        protected void update(Mailbox<M<V>> in) {
            V previous = x;
            for (M<V> m : in) {
                Objects.requireNonNull(previous);
                previous = m.o().orElse(null);
            }
        }

        static final class Claims<V extends Comparable<V>> implements Specification<LateNull<V>> {
            @Override
            public void specify(Spec<LateNull<V>> spec) {
                spec.invariant("i is 0", g -> g.forAll(p -> p.i == 0));
            }
        }
    }

    @Test
    void the_first_element_is_any_element() {
        Map<String, Verdict> verdicts = verdicts(First.class);

        assertThat(verdicts.get("a member")).isInstanceOf(Verdict.Proved.class);
        assertThat(verdicts.get("the same")).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(classes = {LateNull.class, Gathered.Compared.class, Gathered.Widened.class, Gathered.Largest.class})
    void a_fault_in_a_later_iteration_prevents_every_proof(Class<?> type) {
        assertThat(verdicts(type).values())
                .noneMatch(Verdict.Proved.class::isInstance)
                .anyMatch(Verdict.Refuted.class::isInstance);
    }

    private static Map<String, Verdict> verdicts(Class<?> type) {
        return ToyBudget.verifier(50).verify(Protocol.of(type, Map.of())).claims().stream()
                .collect(Collectors.toMap(claim -> claim.name(), claim -> claim.verdict()));
    }
}
