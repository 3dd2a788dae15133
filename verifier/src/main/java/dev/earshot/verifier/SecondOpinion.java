package dev.earshot.verifier;

import dev.earshot.verifier.smt.script.Script;
import java.util.ArrayList;
import java.util.List;

/**
 * What a second solver says of the proofs.
 *
 * @param solver its name
 * @param opinions one for each obligation that was proved
 */
public record SecondOpinion(String solver, List<Opinion> opinions) {
    /** Copies the list. */
    public SecondOpinion {
        opinions = List.copyOf(opinions);
    }

    /** Whether the second solver confirms the proof. */
    public enum Outcome {
        /** It is asked about at least one part, and finds every part unsatisfiable. */
        CONFIRMED,
        /** It gives no answer for some part. */
        NOT_CONFIRMED,
        /** It says that a part is satisfiable: one of the solvers is wrong, or the proof was exported wrongly. */
        CONTRADICTED,
        /** It is not asked: the proof needs no solver, as simplification alone shows the goal. */
        TRIVIAL
    }

    /**
     * The second solver's opinion on one proof.
     *
     * @param obligation what was proved
     * @param outcome what the second solver says
     * @param scripts how many parts it was asked about; 0 if what is proved is true without any solving
     * @param quantified how many of these parts keep quantifiers
     * @param why why the outcome is not better; empty if it is confirmed or trivial
     * @param contradicted the scripts that it calls satisfiable
     */
    public record Opinion(
            String obligation, Outcome outcome, int scripts, int quantified, String why, List<String> contradicted) {
        /** Copies the list. */
        public Opinion {
            contradicted = List.copyOf(contradicted);
        }

        /** The opinion on a proof of which no part keeps quantifiers. */
        public Opinion(String obligation, Outcome outcome, int scripts, String why, List<String> contradicted) {
            this(obligation, outcome, scripts, 0, why, contradicted);
        }

        /** Whether the solver was asked and does not confirm the proof. */
        public boolean isDoubted() {
            return outcome == Outcome.NOT_CONFIRMED || outcome == Outcome.CONTRADICTED;
        }
    }

    /** How many proofs have this outcome. */
    public int count(Outcome outcome) {
        return (int) opinions.stream()
                .filter(opinion -> opinion.outcome() == outcome)
                .count();
    }

    /** How many proofs the solver was asked about: all but the trivial ones. */
    public int asked() {
        return opinions.size() - count(Outcome.TRIVIAL);
    }

    /** How many parts the solver was asked about. */
    public int scripts() {
        return opinions.stream().mapToInt(Opinion::scripts).sum();
    }

    /** How many of the parts keep quantifiers. */
    public int quantified() {
        return opinions.stream().mapToInt(Opinion::quantified).sum();
    }

    /** What the solver says of a proof in these parts. */
    static Opinion of(SecondSolver solver, String obligation, List<Script> parts) throws InterruptedException {
        if (parts.isEmpty()) {
            return new Opinion(obligation, Outcome.TRIVIAL, 0, 0, "", List.of());
        }
        List<String> scripts = parts.stream().map(Script::text).toList();
        int quantified = (int) parts.stream().filter(Script::quantified).count();
        List<SecondSolver.Answer> answers;
        try {
            answers = solver.answers(scripts);
        } catch (SecondSolverException e) {
            return new Opinion(
                    obligation, Outcome.NOT_CONFIRMED, scripts.size(), quantified, e.getMessage(), List.of());
        }
        if (answers.size() != scripts.size()) {
            String why = answers.size() + " answers to " + scripts.size() + " scripts";
            return new Opinion(obligation, Outcome.NOT_CONFIRMED, scripts.size(), quantified, why, List.of());
        }
        List<String> satisfiable = new ArrayList<>();
        int unknown = 0;
        for (int i = 0; i < scripts.size(); i++) {
            if (answers.get(i) == SecondSolver.Answer.SATISFIABLE) {
                satisfiable.add(scripts.get(i));
            } else if (answers.get(i) != SecondSolver.Answer.UNSATISFIABLE) {
                unknown++;
            }
        }
        if (!satisfiable.isEmpty()) {
            String why = "it calls " + satisfiable.size() + " of " + scripts.size() + " parts satisfiable";
            return new Opinion(obligation, Outcome.CONTRADICTED, scripts.size(), quantified, why, satisfiable);
        }
        if (unknown > 0) {
            String why = "it says unknown to " + unknown + " of " + scripts.size() + " parts";
            return new Opinion(obligation, Outcome.NOT_CONFIRMED, scripts.size(), quantified, why, List.of());
        }
        return new Opinion(obligation, Outcome.CONFIRMED, scripts.size(), quantified, "", List.of());
    }
}
