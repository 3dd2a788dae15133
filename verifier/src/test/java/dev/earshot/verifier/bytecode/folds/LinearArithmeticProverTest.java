package dev.earshot.verifier.bytecode.folds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The decision procedure against the evaluation of all small assignments. */
class LinearArithmeticProverTest {
    private static final List<Var> NUMBERS =
            List.of(Var.fresh("a", Sort.INT), Var.fresh("b", Sort.INT), Var.fresh("c", Sort.INT));

    @Tag("medium")
    @Test
    void what_is_proved_is_true_of_all_small_numbers() {
        int proved = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            Term premise = Terms.and(comparison(random, 1), comparison(random, 0), comparison(random, 0));
            Term conclusion = comparison(random, seed % 10 == 0 ? 4 : 1);
            if (LinearArithmeticProver.follows(premise, conclusion)) {
                Term claim = Terms.implies(premise, conclusion);
                proved += claim instanceof Literal ? 0 : 1;
                for (int i = 0; i < 125; i++) {
                    List<Term> values = Stream.of(i % 5, i / 5 % 5, i / 25)
                            .map(digit -> Terms.integer(digit - 2))
                            .toList();
                    assertThat(Rewriting.substitute(claim, SubtermRewriting.binding(NUMBERS, values)))
                            .as("seed %d", seed)
                            .isEqualTo(Literal.TRUE);
                }
            }
        }

        assertThat(proved).isGreaterThan(30);
    }

    @Test
    void binders_are_equal_only_up_to_the_names_of_their_variables() {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term allHear = Terms.forAll(p, Terms.exists(q, Vocabulary.heard(p, q)));

        assertThat(LinearArithmeticProver.follows(allHear, Terms.forAll(q, Terms.exists(p, Vocabulary.heard(q, p)))))
                .isTrue();
        assertThat(LinearArithmeticProver.follows(allHear, Terms.forAll(q, Terms.exists(p, Vocabulary.heard(p, q)))))
                .isFalse();
    }

    private static Term comparison(Random random, int depth) {
        Term a = number(random, depth);
        Term b = number(random, depth);
        return List.of(Terms.lt(a, b), Terms.le(a, b), Terms.eq(a, b), Terms.not(Terms.eq(a, b)))
                .get(random.nextInt(4));
    }

    private static Term number(Random random, int depth) {
        return depth > 0 && random.nextBoolean()
                ? Terms.ite(comparison(random, depth - 1), number(random, depth - 1), number(random, 0))
                : Terms.add(
                        Terms.mul(random.nextInt(4) - 1, NUMBERS.get(random.nextInt(3))),
                        Terms.integer(random.nextInt(2)));
    }
}
