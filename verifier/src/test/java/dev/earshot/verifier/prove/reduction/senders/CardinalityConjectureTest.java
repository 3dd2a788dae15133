package dev.earshot.verifier.prove.reduction.senders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CardinalityConjectureTest {
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final List<Function> SETS = IntStream.range(0, 6)
            .mapToObj(i -> Function.of("in " + i, List.of(Sort.PID), Sort.BOOL, Role.STATE))
            .toList();

    private static Structure group(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int n = 1 + random.nextInt(4);
        Structure.Builder group = Structure.of(n);
        for (Function set : SETS) {
            for (int p = 0; p < n; p++) {
                group.set(set, List.of(new Value.Process(p)), new Value.Truth(random.nextBoolean()));
            }
        }
        return group.build();
    }

    private static List<Term> sets(int from, int many) {
        return SETS.subList(from, from + many).stream()
                .map(set -> Terms.apply(set, Q))
                .toList();
    }

    @Test
    void any_bound_holds_or_has_an_exception_and_neither_is_always_so() {
        List<Structure> groups = IntStream.range(0, 200)
                .mapToObj(CardinalityConjectureTest::group)
                .toList();
        for (int left = 1; left <= 3; left++) {
            for (int right = 1; right <= 3; right++) {
                CardinalityConjecture bound = new CardinalityConjecture(sets(0, left), sets(3, right));
                Term holds = bound.holds(member -> Terms.count(Q, member));
                Term exception = Terms.exists(Q, bound.exception());

                assertThat(groups)
                        .as(bound.toString())
                        .allMatch(group -> Evaluator.holds(Terms.or(holds, exception), group))
                        .anyMatch(group -> !Evaluator.holds(holds, group))
                        .anyMatch(group -> !Evaluator.holds(exception, group));
            }
        }
    }
}
