package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The notes that tell an author what the verdicts on a specification do not say. */
public final class SpecificationNotes {
    private static final Pattern LETTER = Pattern.compile("[a-z-]+\\((f|alpha)\\)");

    private SpecificationNotes() {}

    /** The notes on constraints and assumptions. */
    static List<String> of(RoundSystem system, ObligationDecisions decisions) {
        return decisions.byObligation().isEmpty()
                ? List.of()
                : Stream.of(constraints(system), renamed(system), weaknesses(decisions))
                        .flatMap(List::stream)
                        .toList();
    }

    /** What the constraints are, a line for each. */
    private static List<String> constraints(RoundSystem system) {
        return system.constraints().stream()
                .map(constraint -> "the constraint \"" + constraint.name() + "\" is "
                        + constraint.at().get(0).formula() + " (" + constraint.where() + "); other "
                        + (isOfStart(constraint) ? "inputs" : "n and parameters") + " are not covered")
                .toList();
    }

    /**
     * The formulas of the assumptions whose names, such as {@code all-but(f)}, have a letter for a number that the
     * specification calls otherwise. The names themselves are fixed: programs and stored files have them.
     */
    private static List<String> renamed(RoundSystem system) {
        List<String> notes = new ArrayList<>();
        for (GuidedClaim assumption : system.assumptions()) {
            Matcher letter = LETTER.matcher(assumption.name());
            if (letter.matches() && !assumption.at().isEmpty()) {
                Term formula = assumption.at().get(0).formula();
                List<String> parameters = system.parameters().stream()
                        .filter(Rewriting.functions(formula)::contains)
                        .map(Vocabulary::fieldOf)
                        .toList();
                if (!parameters.isEmpty() && !parameters.contains(letter.group(1))) {
                    notes.add("the " + letter.group(1) + " of " + assumption.name() + " is given in terms of "
                            + String.join(", ", parameters) + ": " + formula);
                }
            }
        }
        return notes;
    }

    private static boolean isOfStart(GuidedClaim constraint) {
        return Rewriting.speaksOfStart(constraint.at().get(0).formula());
    }

    /** Assumptions and conditions that are known to be possible in larger groups only. */
    private static List<String> weaknesses(ObligationDecisions decisions) {
        List<String> notes = new ArrayList<>();
        decisions
                .byObligation()
                .forEach((obligation, decision) -> decision.shown()
                        .filter(how -> obligation.smallestGroup(how) > 1)
                        .ifPresent(how -> notes.add(obligation.words() + " is proved only for some n: "
                                + how.goal().label())));
        return notes;
    }

    /** Refuted termination claims whose conditions may have been meant for successive rounds. */
    public static List<String> singleGoodRounds(RoundSystem system, Set<String> broken) {
        return system.terminations().stream()
                .filter(chain -> broken.contains(chain.name())
                        && chain.links().size() == 1
                        && chain.links().get(0).conditions().size() > 1)
                .map(chain -> "\"" + chain.name() + "\" has one good round, since each then is one round; if its"
                        + " conditions are for successive rounds, put then() between them")
                .toList();
    }

    /** A note on how many claims were left out, if any. */
    public static Optional<String> leftOut(RoundSystem whole, RoundSystem asked) {
        int count = whole.claims().size()
                + whole.terminations().size()
                - asked.claims().size()
                - asked.terminations().size();
        return count == 0
                ? Optional.empty()
                : Optional.of("only the selected claims and what they rest on were verified, and not " + count
                        + (count == 1 ? " other claim" : " others"));
    }
}
