package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Bounds;
import dev.earshot.verifier.prove.smt.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Words what the prover has answered as the verdict and the report of an obligation. */
final class ObligationVerdicts {
    private final Session session;
    private final String className;
    private final Verdict.Proved proved;

    ObligationVerdicts(Session session, String className) {
        this.session = session;
        this.className = className;
        this.proved = ObligationDecision.proved(session.model());
    }

    Verdict.Proved proved() {
        return proved;
    }

    ObligationReport report(ProofObligation obligation, Verdict verdict, long effort, long start, boolean cached) {
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        return new ObligationReport(
                obligation.name(), Place.of(className, obligation.where()), verdict, effort, time, cached);
    }

    /** A proof counts only if its premises are known to be possible. */
    Verdict provedIfPossible(ProofObligation obligation) {
        return switch (session.possibility(obligation)) {
            case SEEN -> proved;
            case NONE -> new Verdict.Vacuous("the premises contradict each other for every n, so any proof is vacuous");
            case NOT_KNOWN ->
                unknown("there is a proof, but no group was found that satisfies its premises, " + searched()
                        + ", so it may be vacuous");
        };
    }

    /** The verdict on an obligation without a proof, and without a counterexample that can be executed. */
    Verdict unproved(ProofObligation obligation, @Nullable Outcome outcome) {
        if (obligation.kind() == ProofObligation.Kind.POSSIBLE) {
            return switch (session.possibility(obligation)) {
                case NONE -> new Verdict.Vacuous(whyImpossible(obligation));
                case SEEN ->
                    unknown("it is possible in small groups; for n >= "
                            + Math.max(4, session.groups().least())
                            + ", it is not shown by any of the standard heard-of sets: all, the alive, the"
                            + " coordinator, oneself, all others, or nobody");
                case NOT_KNOWN -> unknown("no heard-of sets were found that satisfy it, " + searched());
            };
        }
        Outcome.Unknown unknown = (Outcome.Unknown) Objects.requireNonNull(outcome);
        return new Verdict.Unknown(unknown.reason(), unknown.held().map(ObligationVerdicts::held), unknown.leaf());
    }

    /** The condition on heard-of sets is the last premise. */
    private String whyImpossible(ProofObligation obligation) {
        var premises = obligation.consistent();
        if (session.possibility(premises.subList(0, premises.size() - 1)) != Session.Possibility.NONE) {
            return "no heard-of sets satisfy it for any n, so any proof is vacuous";
        }
        return "the conditions at the start of this round contradict each other, so any proof is vacuous"
                + (session.model().places().opening() > 0
                        ? "; good rounds start after the opening, so state its effect with spec.step"
                        : "");
    }

    /** Why an obligation about code that was not read stays open, and what helps. */
    String unread(ProofObligation obligation) {
        RoundRelation round = session.model().rounds().get(obligation.round());
        List<String> cures = new ArrayList<>();
        if (round.waiting().isEmpty()) {
            cures.add("use the methods of the mailbox and integer arithmetic, as in 2 * in.size() > n()");
        }
        if (!round.isOutputRead()) {
            cures.add("return a value of the state from output(), and format it elsewhere");
        }
        return "there is no proof of " + obligation.words() + ", since verify cannot read that code; "
                + String.join("; ", cures);
    }

    static Verdict.Held held(Outcome.Held held) {
        Bounds bounds = held.bounds();
        return new Verdict.Held(
                held.from(), held.to(), bounds.smallest(), bounds.largest(), bounds.further(), bounds.values());
    }

    static Verdict unknown(String why) {
        return new Verdict.Unknown(why, Optional.empty(), "");
    }

    /** Where what satisfies premises was searched, as a clause. */
    private String searched() {
        return session.groups().allowed().isEmpty()
                ? "and none that the constraints allow at all"
                : "among those of " + session.groups()
                        + ", with few values and integers near 0 and the constants in the code";
    }
}
