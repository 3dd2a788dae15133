package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.transition.CodePlace;
import dev.earshot.verifier.transition.StatedClaim;
import java.util.BitSet;
import java.util.List;

/** A formula that may be an invariant, with the rounds at whose start it has not been ruled out yet. */
final class Candidate {
    /** The name of its template. */
    final String template;

    final Formula formula;
    /** By their places in the phase. */
    final BitSet rounds = new BitSet();

    Candidate(String template, Formula formula, int roundsPerPhase) {
        this.template = template;
        this.formula = formula;
        rounds.set(0, roundsPerPhase);
    }

    Term term() {
        return formula.term();
    }

    boolean speaksOfStart() {
        return formula.java().matches(".*(?<![.\\w])init\\..*");
    }

    /** As a claim whose name is its Java. */
    StatedClaim stated() {
        return new StatedClaim(
                speaksOfStart() ? StatedClaim.Kind.INVARIANT_SINCE_START : StatedClaim.Kind.INVARIANT,
                formula.java(),
                new CodePlace(template, 0),
                rounds.stream()
                        .mapToObj(round -> new StatedClaim.At(round, term(), List.of()))
                        .toList());
    }
}
