package dev.earshot.verifier.prove.reduction.quorums;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Splitting;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import java.util.List;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;

class ExistentialToChoiceTest {
    private static final Function HO = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);
    private static final Function ANY = Function.of("any", List.of(Sort.PID), Sort.PID, Role.OPERATOR);
    private static final Function FLAG = Function.of("flag", List.of(Sort.PID), Sort.BOOL, Role.STATE);

    private final Var p = Var.fresh("p", Sort.PID);

    private static Term some(Var receiver, BinaryOperator<Term> kind) {
        Var q = Var.fresh("q", Sort.PID);
        return Terms.exists(q, kind.apply(receiver, q));
    }

    private static Term flagged(Term receiver, Term sender) {
        return Terms.and(apply(HO, receiver, sender), apply(FLAG, sender));
    }

    private static Term picks(Var receiver, BinaryOperator<Term> kind) {
        return Terms.implies(some(receiver, kind), kind.apply(receiver, apply(ANY, receiver)));
    }

    private Sequent asking(Term hypothesis) {
        Term goal = Terms.forAll(p, some(p, ExistentialToChoiceTest::flagged));
        return new Sequent("picks", List.of(new Labelled("meaning", hypothesis)), new Labelled("goal", goal));
    }

    @Test
    void the_picked_message_stands_for_some_message_and_the_reason_stays() {
        Var r = Var.fresh("r", Sort.PID);
        Sequent sequent = asking(Terms.forAll(r, picks(r, ExistentialToChoiceTest::flagged)));

        assertThat(Splitting.prepared(sequent, ClauseEncoding.QUORUMS))
                .isEqualTo(sequent.withGoal("goal", Terms.forAll(p, flagged(p, apply(ANY, p)))));
    }

    @Test
    void not_if_it_is_picked_among_other_messages_or_not_by_every_receiver() {
        Var r = Var.fresh("r", Sort.PID);
        List<Term> others = List.of(
                Terms.forAll(r, picks(r, (receiver, sender) -> apply(HO, receiver, sender))),
                Terms.forAll(r, Terms.or(apply(FLAG, r), picks(r, ExistentialToChoiceTest::flagged))),
                Terms.exists(r, picks(r, ExistentialToChoiceTest::flagged)));

        assertThat(others.stream().map(this::asking))
                .allSatisfy(sequent -> assertThat(Splitting.prepared(sequent, ClauseEncoding.QUORUMS))
                        .isEqualTo(sequent));
    }
}
