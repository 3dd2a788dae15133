package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Global;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NamedPredicateTest {
    private static boolean hasQuorum(Global<Echo> g, Echo p) {
        return 2 * g.count(q -> q.x == p.x) > g.n();
    }

    private static boolean isSettled(Echo p) {
        return p.heard >= 0 && p.heard < 1;
    }

    private static List<String> falseParts(StateClaim<Echo> claim) {
        Protocol<Echo> echo = Protocol.of(Echo::new, (Spec<Echo> spec) -> spec.property("claim", claim));
        return Verdicts.refutation(echo, "claim").parts().stream()
                .map(Verdict.FalsePart::text)
                .toList();
    }

    @Test
    void a_predicate_within_the_false_part_is_shown_by_its_name() {
        assertThat(falseParts(g -> g.exists(p -> hasQuorum(g, p) && isSettled(p))))
                .containsExactly("exists p. hasQuorum(p) && isSettled(p), where the count is 1");
    }

    @Test
    void a_false_part_within_a_predicate_names_the_predicate() {
        assertThat(falseParts(g -> g.forAll(p -> !hasQuorum(g, p) || isSettled(p))))
                .containsExactly("hasQuorum(p) => heard(p) <= 0, in isSettled(p)");
    }

    private static boolean isOne(Optional<Integer> count) {
        return count.get() == 1;
    }

    @Test
    void calls_that_would_be_printed_alike_are_not_named() {
        assertThat(falseParts(g -> g.forAll(p -> !isOne(Optional.of(g.n())) || isOne(Optional.of(p.heard)))))
                .singleElement()
                .asString()
                .contains("heard(p)");
    }
}
