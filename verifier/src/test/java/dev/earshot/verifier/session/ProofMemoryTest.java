package dev.earshot.verifier.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.smt.strategy.ProofStrategy;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProofMemoryTest {
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function Y = Function.of("y", List.of(Sort.PID), Sort.INT, Role.STATE);

    private final ProofMemory memory = new ProofMemory();

    /** With a new variable each time. */
    private static Labelled above(Function field, int bound) {
        Var p = Var.fresh("p", Sort.PID);
        return new Labelled("bound", Terms.forAll(p, Terms.lt(Terms.integer(bound), Terms.apply(field, p))));
    }

    private static Sequent sequent(Labelled goal, Labelled... hypotheses) {
        return new Sequent("test", List.of(hypotheses), goal);
    }

    private Outcome tried(Sequent sequent) {
        return memory.briefly(new Prover(Settings.USUAL), sequent, ProofStrategy.TABLE.subList(0, 3));
    }

    @Test
    void a_proof_serves_the_same_goal_with_more_hypotheses_and_nothing_else() {
        Outcome proof = tried(sequent(above(X, 0), above(X, 5)));

        assertThat(proof).isInstanceOf(Outcome.Proved.class);
        assertThat(memory.recalled(sequent(above(X, 0), above(Y, 1), above(X, 5))))
                .containsSame((Outcome.Proved) proof);
        assertThat(memory.recalled(sequent(above(X, 0)))).isEmpty();
        assertThat(memory.recalled(sequent(above(X, 0), above(X, -5)))).isEmpty();
        assertThat(memory.recalled(sequent(above(X, 0), above(Y, 5)))).isEmpty();
        assertThat(memory.recalled(sequent(above(X, 9), above(X, 5)))).isEmpty();
    }

    @Test
    void a_failed_attempt_leaves_nothing() {
        assertThat(tried(sequent(above(X, 5), above(X, 0)))).isNotInstanceOf(Outcome.Proved.class);

        assertThat(memory.isEmpty()).isTrue();
    }
}
