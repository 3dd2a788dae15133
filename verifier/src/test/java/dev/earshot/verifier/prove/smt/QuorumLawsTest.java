package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.quorums.Systems.count;
import static dev.earshot.verifier.logic.quorums.Systems.position;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.quorums.Systems;
import dev.earshot.verifier.prove.reduction.systems.MeetingLaw;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QuorumLawsTest {
    private static final Term FULL_ROWS = Terms.eq(Terms.mod(Terms.n(), Terms.integer(3)), Terms.integer(0));
    private static final QuorumSystem LATE = Systems.of(Systems::wrongFrom18);
    private static final QuorumSystem TIE = Systems.of(Systems::tie);

    private final List<Sequent> asked = new ArrayList<>();
    private final AtomicLong spent = new AtomicLong();
    private final AtomicBoolean isCancelled = new AtomicBoolean();

    /** A planted fault: every law is taken to be proved. */
    private final QuorumLaws credulous = new QuorumLaws(
            (sequent, table) -> {
                asked.add(sequent);
                return Optional.of(new Certificate(List.of()));
            },
            spent::addAndGet,
            isCancelled::get);

    private static MeetingLaw law(Term constraint, QuorumSystem one, QuorumSystem other) {
        return new MeetingLaw(List.of(new Labelled("shape", constraint)), one, other);
    }

    private static Outcome byLaws(MeetingLaw law) {
        List<ProofStrategy> table = ProofStrategy.TABLE.stream()
                .filter(it -> it.premises().namesQuorums())
                .toList();
        return ProofSearch.Goal.briefly(new Prover(Settings.USUAL), law.theorem(), table);
    }

    @Test
    void a_law_that_fails_from_18_processes_on_is_not_used_although_it_is_proved() {
        assertThat(credulous.proof(law(Literal.TRUE, LATE, LATE))).isEmpty();
        assertThat(credulous.proof(law(Terms.lt(Terms.n(), Terms.integer(18)), LATE, LATE)))
                .isPresent();
    }

    @Test
    void nor_is_one_that_no_group_could_test() {
        assertThat(credulous.proof(law(Terms.lt(Terms.integer(64), Terms.n()), TIE, TIE)))
                .isEmpty();
    }

    @Test
    void a_law_is_proved_once() {
        credulous.proof(law(Literal.TRUE, TIE, TIE));
        credulous.proof(law(Literal.TRUE, TIE, TIE));

        assertThat(asked).hasSize(1);
    }

    @Test
    void the_search_for_disjoint_quorums_is_paid_for_and_none_begins_once_the_budget_is_spent() {
        credulous.proof(law(Literal.TRUE, TIE, TIE));
        assertThat(spent.getAndSet(0)).isPositive();

        isCancelled.set(true);

        assertThat(credulous.proof(law(FULL_ROWS, TIE, TIE))).isEmpty();
        assertThat(spent).hasValue(0);
        assertThat(credulous.proof(law(Literal.TRUE, TIE, TIE))).isPresent();
    }

    @Test
    void a_row_meets_a_column_only_if_the_rows_are_full() {
        QuorumSystem rows = Systems.of(Systems::row);
        QuorumSystem columns = Systems.of(Systems::column);

        assertThat(byLaws(law(FULL_ROWS, rows, columns))).isInstanceOf(Outcome.Proved.class);
        assertThat(byLaws(law(Literal.TRUE, rows, columns))).isInstanceOf(Outcome.Unknown.class);
        assertThat(byLaws(law(FULL_ROWS, rows, rows))).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void a_law_that_fails_only_beyond_the_search_is_not_proved() {
        QuorumSystem first = Systems.of(set -> Terms.le(
                Terms.integer(50), count(q -> Terms.and(set.apply(q), Terms.lt(position(q), Terms.integer(100))))));

        assertThat(byLaws(law(Terms.lt(Terms.n(), Terms.integer(100)), first, first)))
                .isInstanceOf(Outcome.Proved.class);
        assertThat(byLaws(law(Literal.TRUE, first, first))).isInstanceOf(Outcome.Unknown.class);
    }
}
