package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.ReferenceExplorer;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Predicates that bound which senders have their messages altered. */
class LiarsTest {
    private static Protocol<Echo> under(RoundPredicate<Echo> predicate, boolean isStatic) {
        return Protocol.of(Echo::new, (Spec<Echo> spec) -> {
            spec.constrain("n > 1", p -> p.n() > 1);
            spec.assume(predicate);
            spec.invariant("the alive have not lied", g -> g.forAll(p -> g.none(q -> g.alive(q) && p.isMisledBy(q))));
            spec.property("false: nobody lies", g -> g.forAll(p -> g.none(q -> p.isMisledBy(q))));
            StateClaim<Echo> few = g -> g.count(p -> g.alive(p)) + 1 >= g.n();
            if (isStatic) {
                spec.invariant("one is faulty", few);
            } else {
                spec.property("false: one is faulty", few);
            }
        });
    }

    static Stream<Protocol<Echo>> protocols() {
        return Stream.of(
                under(ValueFaults.synchronousByzantine(p -> 1), true),
                under(ValueFaults.safeKernelOfAllBut(p -> 1), false),
                under(ValueFaults.onlyFirstLie(p -> 1), false),
                under(ValueFaults.atMostLiars(p -> 1), false));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("protocols")
    void who_lies_is_no_longer_alive(Protocol<Echo> protocol) {
        Verdicts.areAsNamed(protocol, 2);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("protocols")
    void the_states_are_those_of_the_reference_explorer(Protocol<Echo> protocol) {
        ExplorationOptions options = ExplorationOptions.of(2).withClaims("the alive have not lied");

        assertThat(Explorer.explore(protocol, options).summary().tally().states())
                .isEqualTo(ReferenceExplorer.explore(protocol, options, Set.of(Keeps.ALIVE))
                        .states()
                        .size());
    }

    @Test
    void only_the_first_lie() {
        Verdicts.areAsNamed(
                Protocol.of(Echo::new, (Spec<Echo> spec) -> {
                    spec.assume(ValueFaults.onlyFirstLie(p -> 1));
                    spec.invariant(
                            "the others do not lie",
                            g -> g.forAll(p -> g.none(q -> q.position() > 0 && p.isMisledBy(q))));
                    spec.property("false: nobody lies", g -> g.forAll(p -> g.none(q -> p.isMisledBy(q))));
                }),
                2);
    }
}
