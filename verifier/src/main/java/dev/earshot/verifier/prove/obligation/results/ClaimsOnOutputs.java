package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Kind;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Finds out what the stated claims say of outputs, in whichever words. They need not be true for that. */
public final class ClaimsOnOutputs {
    private final OutputReading output;
    private final Premises premises;
    private final Predicate<Sequent> isValid;

    /** @param isValid false where that is not known */
    public ClaimsOnOutputs(RoundSystem system, OutputReading output, Predicate<Sequent> isValid) {
        this.output = output;
        this.premises = new Premises(system);
        this.isValid = isValid;
    }

    /** The claims that read an output. */
    public List<GuidedClaim> all() {
        return output.claims().stream()
                .filter(claim -> claim.at().stream()
                        .anyMatch(at -> !Collections.disjoint(Rewriting.functions(at.formula()), output.functions())))
                .toList();
    }

    /** The names of the claims that compare the outputs of several processes in so many words, properties first. */
    public List<String> comparing() {
        return OutputComparisons.of(output);
    }

    /** Whether the claim of this name reads something that telling changes. */
    public boolean seesToldResults(String name) {
        return output.redirected().stream()
                .anyMatch(claim -> claim.name().equals(name) && OutputReading.isRedirected(claim));
    }

    /** Whether the step claims of these names say that no output changes. */
    public boolean implyIrrevocability(Predicate<String> names) {
        return output.irrevocability()
                .filter(goal -> follows(goal, round -> output.stated(round, names, Kind.STEP)))
                .isPresent();
    }

    /** Whether the claims of these names say that all outputs are equal. */
    public boolean implyAgreement(Predicate<String> names) {
        return output.agreement()
                .filter(goal -> follows(goal, round -> output.stated(round, names, Kind.INVARIANT, Kind.PROPERTY)))
                .isPresent();
    }

    private boolean follows(GuidedClaim goal, IntFunction<List<Labelled>> claims) {
        return goal.at().stream().allMatch(at -> {
            List<Labelled> stated = claims.apply(at.round());
            List<Labelled> known = new ArrayList<>(premises.constants());
            known.addAll(stated);
            return at.formula().equals(Literal.TRUE)
                    || (!stated.isEmpty()
                            && isValid.test(new Sequent(goal.name(), known, new Labelled(goal.name(), at.formula()))));
        });
    }
}
