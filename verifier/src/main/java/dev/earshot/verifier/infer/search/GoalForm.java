package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One way to state a goal: about its round alone, or composed with the earlier rounds of its phase.
 *
 * @param point where lemmas may be assumed; see {@link ProgramPoints}
 * @param round the place of the round that starts there
 * @param earlierRounds how many rounds precede that of the goal; 0 unless it is composed
 * @param sequent without inferred lemmas
 * @param premises what small groups assume. The ranges of integers are left out, since their constants blind the solver.
 * @param atEnd moves a term about a state to the end of the goal's round
 */
record GoalForm(
        int point, int round, int earlierRounds, Sequent sequent, List<Term> premises, UnaryOperator<Term> atEnd) {
    /** Stands for the round of a goal about the initial state, where no lemma is assumed. */
    static final int START = -1;

    boolean isInitial() {
        return round == START;
    }

    boolean isComposed() {
        return earlierRounds > 0;
    }

    /** Whether the goal depends on the messages of more than one round. */
    boolean hearsInSeveralRounds() {
        return sequent.functions().stream()
                        .filter(it -> it.role() == Role.HEARD && !it.name().startsWith(Vocabulary.SAFELY_HEARD.name()))
                        .count()
                > 1;
    }

    Term goal() {
        return sequent.goal().formula();
    }
}
