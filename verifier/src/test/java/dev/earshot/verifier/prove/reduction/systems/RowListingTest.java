package dev.earshot.verifier.prove.reduction.systems;

import static dev.earshot.verifier.logic.quorums.Systems.count;
import static dev.earshot.verifier.logic.quorums.Systems.position;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RowListingTest {
    private static final Var ROW = Var.fresh("row", Sort.INT);

    private static Term members(int shift, int width, UnaryOperator<Term> row) {
        return count(q -> Terms.and(
                Terms.apply(QuorumSystem.MEMBER, q),
                Terms.eq(Terms.div(Terms.add(position(q), Terms.integer(shift)), Terms.integer(width)), row.apply(q))));
    }

    @Test
    void the_sum_is_the_count_also_in_rows_that_are_short_or_do_not_exist() {
        for (int shift = 0; shift <= 4; shift++) {
            for (int width = 2; width <= 3; width++) {
                Term counted = members(shift, width, q -> ROW);
                Term listed = RowListing.of(counted);

                assertThat(Rewriting.contains(listed, Bind.class::isInstance)).isFalse();
                assertAlike(counted, listed);
            }
        }
    }

    private static void assertAlike(Term counted, Term listed) {
        for (int row = -1; row <= 5; row++) {
            Term areEqual = Rewriting.substitute(Terms.eq(counted, listed), ROW, Terms.integer(row));
            for (int n = 1; n <= 5; n++) {
                for (int set = 0; set < 1 << n; set++) {
                    Structure group = QuorumSystem.withMembers(Structure.of(n).build(), set);

                    assertThat(Evaluator.holds(areEqual, group))
                            .as("%s in row %d, n=%d, set %d", counted, row, n, set)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void a_count_stays_if_its_dividend_can_be_negative_or_its_row_depends_on_the_process() {
        Term roundedUp = members(-1, 3, q -> ROW);
        Term diagonal = members(0, 3, q -> Terms.sub(ROW, position(q)));

        assertThat(RowListing.of(roundedUp)).isEqualTo(roundedUp);
        assertThat(RowListing.of(diagonal)).isEqualTo(diagonal);
    }
}
