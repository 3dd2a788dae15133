package dev.earshot.verifier.pipeline.derivation.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionOrderTest {
    private static final List<GroupSize> SIZES = IntStream.rangeClosed(1, 12)
            .mapToObj(n -> new GroupSize(n, Map.of()))
            .toList();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void every_weaker_condition_is_within_one_of_the_next_weaker_ones(boolean hasCoordinator) {
        ConditionOrder order =
                new ConditionOrder(List.of(CountThreshold.fraction(2, 3)), List.of(), SIZES, hasCoordinator);
        Set<RoundCondition> all = new HashSet<>();
        for (int code = 0; code < 1 << 14; code++) {
            RoundCondition any = new RoundCondition(
                    code & 15, (code >> 4) & 15, (code >> 8) & 15, ((code >> 12) & 1) != 0, code >> 13 != 0);
            if (hasCoordinator || (any.coordinator() == 0 && !any.hearsCoordinator())) {
                all.add(order.closed(any));
            }
        }

        assertThat(all).hasSizeGreaterThan(10);
        for (RoundCondition condition : all) {
            List<RoundCondition> next = order.below(condition);
            assertThat(order.closed(order.shortest(condition))).isEqualTo(condition);
            assertThat(all.stream().filter(weaker -> !weaker.equals(condition) && weaker.isWithin(condition)))
                    .as("below %s", condition)
                    .allMatch(weaker -> next.stream().anyMatch(weaker::isWithin));
        }
    }

    @Test
    void a_share_of_n_has_a_named_predicate_however_the_code_writes_it() {
        Term rounded = Terms.div(Terms.mul(2, Terms.n()), Terms.integer(3));
        ConditionOrder order =
                new ConditionOrder(List.of(new CountThreshold(1, true, rounded)), List.of(), SIZES, false);

        assertThat(new ConditionText(order, "", name -> "p." + name).java(order.stable(order.every() & ~1)))
                .containsExactly("PerRound.uniformMoreThan(2, 3)");
    }

    @Test
    void any_other_threshold_is_written_out() {
        Term allButOne = Terms.sub(Terms.n(), Terms.integer(1));
        ConditionOrder order =
                new ConditionOrder(List.of(new CountThreshold(1, false, allButOne)), List.of(), SIZES, true);

        assertThat(new ConditionText(order, "p.coord()", name -> "p." + name)
                        .java(order.closed(new RoundCondition(0, 2, 0, false, false))))
                .containsExactly(
                        "\"the coordinator hears at least n - 1\", g -> g.forAll(p -> g.heardCount(g.at(p.coord())) >= g.n() - 1)");
    }
}
