package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.SecondSolver.Answer;
import dev.earshot.verifier.prove.smt.ProofEvidence;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import dev.earshot.verifier.prove.smt.script.Script;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecondOpinionTest {
    private static SecondOpinion.Opinion opinion(Answer... answers) throws InterruptedException {
        return ofParts(solver(answers), "agreement", List.of(new Script("one", false), new Script("two", false)));
    }

    private static SecondOpinion.Opinion ofParts(SecondSolver solver, String obligation, List<Script> parts)
            throws InterruptedException {
        return SecondOpinion.of(solver, obligation, new ProofEvidence(parts, List.of()))
                .opinions()
                .get(0);
    }

    /** The opinion on a proof of one part, from a premise and this clause. */
    private static SecondOpinion with(ClauseDerivation clause, Answer... answers) throws InterruptedException {
        List<ClauseDerivation> clauses = List.of(new ClauseDerivation.Steps("given", List.of()), clause);
        return SecondOpinion.of(
                solver(answers), "agreement", new ProofEvidence(List.of(new Script("one", false)), clauses));
    }

    private static SecondSolver solver(Answer... answers) {
        return new SecondSolver() {
            @Override
            public String name() {
                return "it";
            }

            @Override
            public List<Answer> answers(List<String> scripts) {
                return List.of(answers);
            }
        };
    }

    @Test
    void a_proof_is_confirmed_only_if_every_clause_is_derived() throws InterruptedException {
        ClauseDerivation steps = new ClauseDerivation.Steps("overlap", List.of("step"));

        SecondOpinion all = SecondOpinion.joined(
                "it",
                List.of(
                        with(steps, Answer.UNSATISFIABLE, Answer.UNSATISFIABLE),
                        with(steps, Answer.UNSATISFIABLE, Answer.UNKNOWN),
                        with(steps, Answer.UNKNOWN, Answer.SATISFIABLE),
                        with(steps),
                        with(new ClauseDerivation.Missing("overlap", "too large"), Answer.UNSATISFIABLE),
                        with(new ClauseDerivation.Refused("overlap", "not fresh"))));

        assertThat(all.opinions())
                .map(it -> it.outcome() + " " + it.contradicted() + " " + it.why())
                .containsExactly(
                        "CONFIRMED [] ",
                        "NOT_CONFIRMED [] the clause \"overlap\" is not derived: a ground step is undecided",
                        "CONTRADICTED [step] the clause \"overlap\" is not derived: a ground step has a counterexample",
                        "NOT_CONFIRMED [] 0 answers to 2 scripts",
                        "NOT_CONFIRMED [] the clause \"overlap\" is not derived: too large",
                        "CONTRADICTED [] the clause \"overlap\" is not derived: not fresh");
        assertThat(all.derived()).isEqualTo(7);
        assertThat(all.notDerived()).isEqualTo(5);
    }

    @Test
    void a_proof_that_needs_no_solver_is_not_confirmed_by_one() throws InterruptedException {
        SecondOpinion opinion = new SecondOpinion(
                "it", List.of(ofParts(solver(), "validity", List.of()), opinion(Answer.UNKNOWN, Answer.UNKNOWN)), 0, 0);

        assertThat(opinion.count(SecondOpinion.Outcome.CONFIRMED)).isZero();
        assertThat(opinion.count(SecondOpinion.Outcome.TRIVIAL)).isEqualTo(1);
        assertThat(opinion.asked()).isEqualTo(1);
    }

    @Test
    void parts_that_keep_quantifiers_are_counted_whatever_the_answer() throws InterruptedException {
        List<Script> parts = List.of(new Script("one", true), new Script("two", false));

        for (Answer answer : Answer.values()) {
            SecondOpinion.Opinion opinion = ofParts(solver(answer, answer), "agreement", parts);

            assertThat(new SecondOpinion("it", List.of(opinion, opinion), 0, 0).quantified())
                    .isEqualTo(2);
        }
    }

    @Test
    void a_proof_is_confirmed_only_if_every_part_is() throws InterruptedException {
        assertThat(opinion(Answer.UNSATISFIABLE, Answer.UNSATISFIABLE).outcome())
                .isEqualTo(SecondOpinion.Outcome.CONFIRMED);
        assertThat(opinion(Answer.UNSATISFIABLE, Answer.UNKNOWN))
                .isEqualTo(new SecondOpinion.Opinion(
                        "agreement",
                        SecondOpinion.Outcome.NOT_CONFIRMED,
                        2,
                        "it says unknown to 1 of 2 parts",
                        List.of()));
        assertThat(opinion(Answer.UNSATISFIABLE).why()).isEqualTo("1 answers to 2 scripts");
        assertThat(opinion(Answer.UNKNOWN, Answer.SATISFIABLE))
                .isEqualTo(new SecondOpinion.Opinion(
                        "agreement",
                        SecondOpinion.Outcome.CONTRADICTED,
                        2,
                        "it calls 1 of 2 parts satisfiable",
                        List.of("two")));
    }
}
