package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.SecondSolver.Answer;
import dev.earshot.verifier.smt.script.Script;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecondOpinionTest {
    private static SecondOpinion.Opinion opinion(Answer... answers) throws InterruptedException {
        return SecondOpinion.of(
                solver(answers), "agreement", List.of(new Script("one", false), new Script("two", false)));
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
    void a_proof_that_needs_no_solver_is_not_confirmed_by_one() throws InterruptedException {
        SecondOpinion opinion = new SecondOpinion(
                "it",
                List.of(SecondOpinion.of(solver(), "validity", List.of()), opinion(Answer.UNKNOWN, Answer.UNKNOWN)));

        assertThat(opinion.count(SecondOpinion.Outcome.CONFIRMED)).isZero();
        assertThat(opinion.count(SecondOpinion.Outcome.TRIVIAL)).isEqualTo(1);
        assertThat(opinion.asked()).isEqualTo(1);
    }

    @Test
    void parts_that_keep_quantifiers_are_counted_whatever_the_answer() throws InterruptedException {
        List<Script> parts = List.of(new Script("one", true), new Script("two", false));

        for (Answer answer : Answer.values()) {
            SecondOpinion.Opinion opinion = SecondOpinion.of(solver(answer, answer), "agreement", parts);

            assertThat(new SecondOpinion("it", List.of(opinion, opinion)).quantified())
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
