package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.verdict.Diagnosis;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.VerdictScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that one verification found out about one protocol.
 *
 *
 * @param protocol the simple name of its class
 * @param className the name of its class
 * @param rounds the rounds of a phase, in order
 * @param relations the relations read from its code, as text; empty if the code was refused
 * @param refusals why the code could not be read; if there is one, the claims are only those that a run refutes
 * @param claims in the order stated
 * @param validation how the relations were compared with the running code
 * @param explored the small groups whose runs were used to cross-check the proofs; empty if nothing is proved
 * @param stoppedByClock how many solver checks timed out before using up their effort
 * @param environment versions and settings that the outcome depends on, in the order to be shown
 * @param secondOpinion what a second solver says of the proofs, if one was asked
 */
public record Report(
        String protocol,
        String className,
        List<RoundReport> rounds,
        String relations,
        List<Refusal> refusals,
        List<ClaimReport> claims,
        Validation validation,
        List<Explored> explored,
        int stoppedByClock,
        Map<String, String> environment,
        Optional<SecondOpinion> secondOpinion,
        Duration time,
        ReportDetails details) {

    /**
     * What was {@linkplain Verifier#inferring inferred}, as Java for {@code specify}; empty if nothing was. Each
     * inferred invariant is also among the claims, with its verdict.
     */
    public List<String> inferred() {
        return details.inferred().map(InferenceSummary::statements).orElse(List.of());
    }

    /** What a reader should know besides: branches that are never taken, assumptions that are not needed. */
    public List<String> notes() {
        return details.notes().all();
    }

    /**
     * What Earshot's own renderers need besides.
     *
     * @hidden
     */
    @Internal
    @Override
    public ReportDetails details() {
        return details;
    }

    /** One round: the simple name of its class, and the line where its {@code update} begins. */
    public record RoundReport(String name, Place where) {}

    /** Why a piece of code cannot be read: message, source line, caret, inlining chain, what to write instead. */
    public record Refusal(Place where, String text) {}

    /**
     * How the relations and claims, as read, were compared with the running code.
     *
     * @param random random cases
     * @param aimed cases made by the solver, each for an outcome of a condition that no earlier case covered
     * @param ways the number of condition outcomes in the relations, two per condition
     * @param taken how many of them some case took
     * @param nowhere how many others no state of up to 3 processes with small integers can take
     * @param missed the rest
     * @param outOfRange results that were not compared because an integer overflowed; overflow is a separate obligation
     */
    public record Validation(
            int random, int aimed, int ways, int taken, int nowhere, List<String> missed, long outOfRange) {
        /** Nothing was compared. */
        public static final Validation NONE = new Validation(0, 0, 0, 0, 0, List.of(), 0);

        private static final int TOLD = 3;

        /** Copies the lists. */
        public Validation {
            missed = List.copyOf(missed);
        }

        /**
         * What a reader should know of it.
         *
         * @hidden
         */
        @Internal
        public List<String> notes() {
            List<String> notes = new ArrayList<>();
            if (!missed.isEmpty()) {
                notes.add(missed.size() + " of " + ways
                        + " branch outcomes were not covered by translation validation: "
                        + String.join("; ", missed.subList(0, Math.min(TOLD, missed.size())))
                        + (missed.size() > TOLD ? "; …" : ""));
            }
            return notes;
        }
    }

    /**
     * How far the runs of a small group were explored. None of them breaks a proved claim.
     *
     * @param n how many processes
     * @param parameters their values, by name
     * @param values how many values each process's input was taken from
     * @param states how many states were met, up to the names of processes and values where these do not matter; 0 if
     *     nothing was explored
     * @param whole whether these are all states of all runs
     * @param rounds how many rounds the runs were followed for, if not whole
     * @param text the same in words, as in {@code n=2 f=1 values=3}, or why nothing was explored
     */
    public record Explored(
            int n, Map<String, Integer> parameters, int values, long states, boolean whole, int rounds, String text) {
        /** Copies the map. */
        public Explored {
            parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        }
    }

    /**
     * One claim with the obligations that together establish it.
     *
     * @param kind what is claimed, as in {@code invariant}, {@code property}, {@code step}, {@code reachable},
     *     {@code termination}, {@code majority}, {@code assumption}, {@code definedness}
     * @param scope all that the verdict takes to be true without proof
     * @param diagnosis why the claim is unknown or not inductive; the next step is the hint of its verdict
     */
    public record ClaimReport(
            String name,
            String kind,
            Place where,
            Verdict verdict,
            VerdictScope scope,
            List<ObligationReport> obligations,
            Optional<Diagnosis> diagnosis) {
        /**
         * Copies the list.
         *
         * @throws AssertionError if it is called proved without an obligation, or with one that is not met
         */
        public ClaimReport {
            obligations = List.copyOf(obligations);
            if (verdict instanceof Verdict.Proved && obligations.isEmpty()) {
                throw new AssertionError("claim \"" + name + "\" is called proved, but nothing was proved of it");
            }
            for (ObligationReport obligation : verdict.isGood() ? obligations : List.<ObligationReport>of()) {
                if (!obligation.verdict().isGood()) {
                    throw new AssertionError("claim \"" + name + "\" is called " + verdict.strength()
                            + ", but its obligation \"" + obligation.name() + "\" is "
                            + obligation.verdict().strength());
                }
            }
        }

        /** A claim without a diagnosis. */
        public ClaimReport(
                String name,
                String kind,
                Place where,
                Verdict verdict,
                VerdictScope scope,
                List<ObligationReport> obligations) {
            this(name, kind, where, verdict, scope, obligations, Optional.empty());
        }

        /** A claim whose only premise, if the text is not empty, is an assumption on heard-of sets. */
        public ClaimReport(
                String name,
                String kind,
                Place where,
                Verdict verdict,
                String holdsIf,
                List<ObligationReport> obligations) {
            this(
                    name,
                    kind,
                    where,
                    verdict,
                    holdsIf.isEmpty()
                            ? VerdictScope.NONE
                            : new VerdictScope(List.of(new Premise(Premise.Kind.ASSUMPTION, holdsIf))),
                    obligations);
        }

        /** The premises that the strength of the verdict does not name, as text; empty for none. */
        public String holdsIf() {
            return scope.conditions();
        }
    }

    /**
     * One proof obligation.
     *
     * @param name identifies it, as in the JSON report
     * @param effort the resource units that the solver used
     * @param cached whether the verdict was taken from an earlier verification of the same text
     */
    public record ObligationReport(
            String name, Place where, Verdict verdict, long effort, Duration time, boolean cached) {}

    /**
     * Copies the collections.
     *
     * @hidden
     */
    @Internal
    public Report {
        rounds = List.copyOf(rounds);
        refusals = List.copyOf(refusals);
        claims = List.copyOf(claims);
        explored = List.copyOf(explored);
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
    }

    /**
     * 0 everything is proved or reached, 1 a claim is refuted by an execution, 2 something is undecided or not
     * inductive, 3 the code cannot be read, its premises contradict each other, or its author claims nothing, 4 a second solver
     * contradicts a proof.
     */
    public int exitCode() {
        if (secondOpinion
                .filter(it -> it.count(SecondOpinion.Outcome.CONTRADICTED) > 0)
                .isPresent()) {
            return 4;
        }
        return ClaimAccounting.of(this).outcome().exitCode();
    }
}
