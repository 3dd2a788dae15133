package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.slots.Slots;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.classes.Refusal;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReentryTest {
    interface Sized {
        int size();
    }

    record Leaf(int size) implements Sized {}

    record Both<A extends Sized, B extends Sized>(A left, B right) implements Sized {
        @Override
        public int size() {
            return Math.max(left.size(), right.size());
        }
    }

    sealed interface Light {
        Light next();
    }

    record Off() implements Light {
        @Override
        public On next() {
            return new On();
        }
    }

    record On() implements Light {
        @Override
        public On next() {
            return this;
        }
    }

    private static Condition<Echo> not(Condition<Echo> condition) {
        return p -> !condition.holds(p);
    }

    private static boolean wrapping(int k, IntPredicate test) {
        return k <= 0
                ? test.test(k)
                : wrapping(k - 1, i -> test.test(i))
                        == wrapping(k - 2, i -> !test.test(i))
                        == wrapping(k - 3, i -> test.test(1))
                        == wrapping(k - 4, i -> test.test(2));
    }

    private static boolean passing(int k, IntPredicate test) {
        return k <= 0 ? test.test(k) : passing(k - 1, test);
    }

    private static List<String> refusals(StateClaim<Echo> claim) {
        return Reader.create().read(Protocol.of(Echo::new, spec -> spec.property("claim", claim))).refusals().stream()
                .map(Refusal::message)
                .distinct()
                .toList();
    }

    @Tag("medium")
    @Test
    void a_method_is_entered_again_with_another_lambda_or_another_record() {
        Verdicts.areAsNamed(
                Protocol.of(Echo::new, (Spec<Echo> spec) -> {
                    spec.property(
                            "pairs of slots",
                            g -> g.forAll(p -> {
                                Slots.Two<Slots.Two<Boolean>> square = Slots.Two.of(i -> Slots.Two.of(k -> p.x));
                                return square.forAll(i ->
                                        square.forAll(k -> square.get(i).get(k).equals(p.x)));
                            }));
                    spec.property("twice negated", g -> g.count(not(not(p -> p.x))) == g.count(p -> p.x));
                    spec.property("false: thrice negated", g -> g.count(not(not(not(p -> p.x)))) == g.count(p -> p.x));
                    spec.property(
                            "a record in its like",
                            g -> new Both<>(new Both<>(new Leaf(1), new Leaf(g.n())), new Leaf(0)).size() == g.n());
                }),
                2);
    }

    @Tag("medium")
    @Test
    void a_call_goes_through_the_bridge_of_a_covariant_return_type() {
        Verdicts.areAsNamed(
                Protocol.of(Echo::new, (Spec<Echo> spec) -> {
                    spec.property("on", g -> g.forAll(p -> light(p).next() instanceof On));
                    spec.property(
                            "false: unchanged",
                            g -> g.forAll(p -> light(p).next().equals(light(p))));
                }),
                2);
    }

    private static Light light(Echo p) {
        return p.x ? new On() : new Off();
    }

    @Test
    void recursion_is_refused_whether_it_passes_its_lambda_on_or_wraps_it() {
        assertThat(refusals(g -> passing(g.n(), i -> i == 0)))
                .containsExactly("recursion: ReentryTest.passing calls itself, which is not supported; use a loop");
        assertThat(refusals(g -> wrapping(g.n(), i -> i == 0)))
                .containsExactly("recursion: ReentryTest.wrapping calls itself, which is not supported; use a loop");
    }
}
