package dev.earshot.verifier.logic.quorums;

import static dev.earshot.verifier.logic.quorums.Systems.BORDER;
import static dev.earshot.verifier.logic.quorums.Systems.IS_LEADER;
import static dev.earshot.verifier.logic.quorums.Systems.LEADS;
import static dev.earshot.verifier.logic.quorums.Systems.SENDERS;
import static dev.earshot.verifier.logic.quorums.Systems.STAMP;
import static dev.earshot.verifier.logic.quorums.Systems.TO_LEADER;
import static dev.earshot.verifier.logic.quorums.Systems.at;
import static dev.earshot.verifier.logic.quorums.Systems.column;
import static dev.earshot.verifier.logic.quorums.Systems.count;
import static dev.earshot.verifier.logic.quorums.Systems.firstSite;
import static dev.earshot.verifier.logic.quorums.Systems.line;
import static dev.earshot.verifier.logic.quorums.Systems.position;
import static dev.earshot.verifier.logic.quorums.Systems.row;
import static dev.earshot.verifier.logic.quorums.Systems.tie;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class QuorumTestsTest {

    private static Set<QuorumSystem> parts(Term formula) {
        Set<QuorumSystem> found = new HashSet<>();
        QuorumTests tests = new QuorumTests((system, set) -> {
            found.add(system);
            return Terms.apply(LEADS, at(7));
        });
        Rewriting.rewrite(formula, tests::replacedIfPart);
        return found;
    }

    @Test
    void a_system_is_the_same_whatever_set_it_tests_and_however_it_is_negated() {
        Var r = Var.fresh("r", Sort.PID);
        UnaryOperator<Term> latest = q -> Terms.forAll(r, Terms.le(Terms.apply(STAMP, r), Terms.apply(STAMP, q)));

        for (UnaryOperator<Term> set : List.of(SENDERS, TO_LEADER, latest)) {
            assertThat(parts(firstSite(set))).containsExactly(Systems.of(Systems::firstSite));
            assertThat(parts(Terms.not(firstSite(set)))).containsExactly(Systems.of(Systems::firstSite));
            assertThat(WholeTests.of(Terms.and(IS_LEADER, firstSite(set))))
                    .containsExactly(Systems.of(Systems::firstSite));
        }
        assertThat(parts(Terms.not(row(TO_LEADER)))).containsExactly(Systems.of(Systems::row));
    }

    @Test
    void a_guard_may_be_missing_at_some_members() {
        Term simplified = line(TO_LEADER, SENDERS, it -> Terms.div(position(it), Terms.integer(3)));

        assertThat(parts(simplified)).containsExactly(Systems.of(Systems::row));
    }

    @Test
    void a_count_of_whole_rows_tests_their_members() {
        BiFunction<UnaryOperator<Term>, UnaryOperator<Term>, Term> twoRows = (outer, inner) -> {
            Var r = Var.fresh("r", Sort.PID);
            UnaryOperator<Term> row = it -> Terms.div(position(it), Terms.integer(3));
            return Terms.le(
                    Terms.integer(6),
                    count(q -> Terms.and(
                            outer.apply(q),
                            Terms.forAll(r, Terms.implies(Terms.eq(row.apply(r), row.apply(q)), inner.apply(r))))));
        };

        assertThat(parts(twoRows.apply(TO_LEADER, SENDERS))).contains(Systems.of(set -> twoRows.apply(set, set)));
        assertThat(WholeTests.ofGuard(twoRows.apply(TO_LEADER, SENDERS)).values())
                .containsOnly(Systems.of(set -> twoRows.apply(set, set)));
    }

    @Test
    void a_formula_about_two_sets_or_about_the_phase_is_no_test() {
        Term ofSite = count(q -> Terms.and(SENDERS.apply(q), Terms.lt(position(q), BORDER)));

        assertThat(parts(Terms.lt(count(q -> Terms.apply(LEADS, q)), ofSite))).isEmpty();
        assertThat(parts(Terms.lt(Vocabulary.phase(), ofSite))).isEmpty();
    }

    @Test
    void a_guard_gives_the_supersets_of_what_passes_it() {
        Term branches =
                Terms.and(IS_LEADER, Terms.or(row(SENDERS), Terms.and(Terms.not(row(SENDERS)), column(SENDERS))));

        assertThat(WholeTests.ofGuard(branches).values())
                .containsExactly(Systems.of(set -> Terms.or(row(set), column(set))));
        assertThat(WholeTests.ofGuard(tie(SENDERS)).values()).containsExactly(Systems.of(set -> {
            Term twice = Terms.mul(2, count(set));
            return Terms.or(Terms.lt(Terms.n(), twice), Terms.and(Terms.le(Terms.n(), twice), set.apply(at(0))));
        }));
    }

    @Test
    void a_guard_with_an_oversized_test_gives_no_system_of_its_other_tests() {
        assertThat(WholeTests.ofGuard(Terms.and(row(SENDERS), nestedMaximum(2))))
                .isNotEmpty();
        assertThat(WholeTests.ofGuard(Terms.and(row(SENDERS), nestedMaximum(12))))
                .isEmpty();
    }

    /** Its size as a tree doubles with each level. */
    private static Term nestedMaximum(int levels) {
        Term largest = count(SENDERS);
        for (int level = 1; level <= levels; level++) {
            Term bound = Terms.integer(level);
            Term below = count(q -> Terms.and(SENDERS.apply(q), Terms.lt(position(q), bound)));
            largest = Terms.ite(Terms.lt(largest, below), below, largest);
        }
        return Terms.lt(Terms.n(), Terms.mul(2, largest));
    }

    @Test
    void a_list_of_members_is_a_system_and_a_single_member_is_not() {
        java.util.function.Function<UnaryOperator<Term>, Term> star = set ->
                Terms.or(Terms.and(set.apply(at(0)), set.apply(at(1))), Terms.and(set.apply(at(0)), set.apply(at(2))));

        assertThat(WholeTests.ofGuard(star.apply(TO_LEADER)).values()).containsExactly(Systems.of(star));
        assertThat(WholeTests.ofGuard(TO_LEADER.apply(at(0))).values()).isEmpty();
    }

    @Test
    void disjoint_quorums_are_found_in_the_smallest_group_that_has_them() {
        MinimalQuorums search = new MinimalQuorums(Literal.TRUE, List.of(), 5);
        QuorumSystem late = Systems.of(Systems::wrongFrom18);

        assertThat(search.disjoint(Systems.of(Systems::tie), Systems.of(Systems::tie)))
                .isEmpty();
        assertThat(search.disjoint(late, late)).hasValueSatisfying(found -> {
            assertThat(found.group().n()).isEqualTo(18);
            assertThat(found.one().intersects(found.other())).isFalse();
        });
    }
}
