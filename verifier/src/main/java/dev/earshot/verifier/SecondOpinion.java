package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.SecondSolver.Answer;
import dev.earshot.verifier.prove.smt.ProofEvidence;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import dev.earshot.verifier.prove.smt.script.Script;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a second solver says of the proofs.
 *
 * @param solver its name
 * @param opinions one for each obligation that was proved
 * @param derived how many of the clauses that the proofs used were derived by the kernel; a clause counts once in each
 *     part
 * @param notDerived how many of them were not derived; no proof with such a clause is confirmed
 */
public record SecondOpinion(String solver, List<Opinion> opinions, int derived, int notDerived) {
    /** Copies the list. */
    public SecondOpinion {
        opinions = List.copyOf(opinions);
    }

    /** Whether the second solver confirms the proof. */
    public enum Outcome {
        /** It is asked, finds every part unsatisfiable, and every clause of the parts is derived. */
        CONFIRMED,
        /** It gives no answer for some part, or a derivation is left open. */
        NOT_CONFIRMED,
        /** A part is satisfiable, or the derivation of a clause is rejected: Earshot or a solver is wrong. */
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

    /**
     * The opinions of one solver as one.
     *
     * @hidden
     */
    @Internal
    public static SecondOpinion joined(String solver, List<SecondOpinion> all) {
        return new SecondOpinion(
                solver,
                all.stream().flatMap(it -> it.opinions().stream()).toList(),
                all.stream().mapToInt(SecondOpinion::derived).sum(),
                all.stream().mapToInt(SecondOpinion::notDerived).sum());
    }

    /**
     * What the solver says of one proof: of its parts, and of the ground steps that derive their clauses.
     *
     * @hidden
     */
    @Internal
    public static SecondOpinion of(SecondSolver solver, String obligation, ProofEvidence evidence)
            throws InterruptedException {
        List<String> scripts = evidence.scripts();
        Map<String, Answer> answers = new HashMap<>();
        List<Doubt> doubts = new ArrayList<>();
        try {
            List<Answer> given = scripts.isEmpty() ? List.of() : solver.answers(scripts);
            if (given.size() != scripts.size()) {
                throw new SecondSolverException(given.size() + " answers to " + scripts.size() + " scripts");
            }
            IntStream.range(0, given.size()).forEach(i -> answers.put(scripts.get(i), given.get(i)));
        } catch (SecondSolverException e) {
            doubts.add(new Doubt(Outcome.NOT_CONFIRMED, e.getMessage()));
        }
        ofParts(evidence.parts(), answers).ifPresent(doubts::add);
        List<Doubt> ofClauses = evidence.derivations().stream()
                .flatMap(it -> ofClause(it, answers).stream())
                .toList();
        doubts.addAll(ofClauses);
        Optional<Doubt> worst = doubts.stream()
                .filter(it -> it.outcome() == Outcome.CONTRADICTED)
                .findFirst()
                .or(() -> doubts.stream().findFirst());
        Opinion opinion = new Opinion(
                obligation,
                worst.map(Doubt::outcome).orElse(scripts.isEmpty() ? Outcome.TRIVIAL : Outcome.CONFIRMED),
                evidence.parts().size(),
                (int) evidence.parts().stream().filter(Script::quantified).count(),
                worst.map(Doubt::why).orElse(""),
                scripts.stream()
                        .filter(it -> answers.get(it) == Answer.SATISFIABLE)
                        .toList());
        int derived = evidence.derivations().size() - ofClauses.size();
        return new SecondOpinion(solver.name(), List.of(opinion), derived, ofClauses.size());
    }

    private record Doubt(Outcome outcome, String why) {}

    private static Optional<Doubt> ofParts(List<Script> parts, Map<String, Answer> answers) {
        List<Answer> given = parts.stream().map(it -> answers.get(it.text())).toList();
        int satisfiable = Collections.frequency(given, Answer.SATISFIABLE);
        int open = parts.size() - Collections.frequency(given, Answer.UNSATISFIABLE);
        String ofAll = " of " + parts.size() + " parts";
        if (satisfiable > 0) {
            return Optional.of(new Doubt(Outcome.CONTRADICTED, "it calls " + satisfiable + ofAll + " satisfiable"));
        }
        return open == 0
                ? Optional.empty()
                : Optional.of(new Doubt(Outcome.NOT_CONFIRMED, "it says unknown to " + open + ofAll));
    }

    private static Optional<Doubt> ofClause(ClauseDerivation derivation, Map<String, Answer> answers) {
        String clause = "the clause \"" + derivation.origin() + "\" is not derived: ";
        if (derivation instanceof ClauseDerivation.Refused refused) {
            return Optional.of(new Doubt(Outcome.CONTRADICTED, clause + refused.why()));
        }
        if (derivation instanceof ClauseDerivation.Missing missing) {
            return Optional.of(new Doubt(Outcome.NOT_CONFIRMED, clause + missing.why()));
        }
        List<Answer> given = ((ClauseDerivation.Steps) derivation)
                .scripts().stream().map(answers::get).toList();
        if (given.contains(Answer.SATISFIABLE)) {
            return Optional.of(new Doubt(Outcome.CONTRADICTED, clause + "a ground step has a counterexample"));
        }
        return given.stream().allMatch(Answer.UNSATISFIABLE::equals)
                ? Optional.empty()
                : Optional.of(new Doubt(Outcome.NOT_CONFIRMED, clause + "a ground step is undecided"));
    }
}
