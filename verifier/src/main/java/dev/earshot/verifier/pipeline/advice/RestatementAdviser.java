package dev.earshot.verifier.pipeline.advice;

import static dev.earshot.verifier.pipeline.advice.AdviceFormatting.quoted;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.advice.ClaimAdvice.SuggestedStep;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tries whether what the author has stated already would exclude a counterexample, if it were stated differently. */
final class RestatementAdviser {
    private final OpenObligation open;
    private final RoundSystem system;
    private final SolverModelView model;
    private final AdviceChecker trials;

    RestatementAdviser(OpenObligation open, SolverModelView model, AdviceChecker trials) {
        this.open = open;
        this.system = open.system();
        this.model = model;
        this.trials = trials;
    }

    /** The first change after which the obligation is proved. */
    Optional<SuggestedStep> step() {
        return system.claims().stream()
                .flatMap(claim -> widened(claim).or(() -> asInvariant(claim)).stream())
                .findFirst();
    }

    private boolean excludes(GuidedClaim.At at) {
        return !model.holds(at.formula(), Map.of());
    }

    /** An invariant that is stated after other rounds only. */
    private Optional<SuggestedStep> widened(GuidedClaim claim) {
        int round = open.round(0).index();
        if (!claim.isInvariant() || claim.at().isEmpty() || claim.at(round).isPresent()) {
            return Optional.empty();
        }
        GuidedClaim.At first = claim.at().get(0);
        List<GuidedClaim.At> readings = new ArrayList<>(claim.at());
        readings.add(new GuidedClaim.At(round, first.formula(), first.defined()));
        readings.sort(Comparator.comparingInt(GuidedClaim.At::round));
        GuidedClaim wider = new GuidedClaim(claim.kind(), claim.name(), claim.where(), readings, claim.guidance());
        return excludes(first) && isProvedWith(wider)
                ? Optional.of(new SuggestedStep(
                        "the first state violates " + quoted(claim.name()) + ", which is not stated for it",
                        "add " + open.previous() + " to the after(…) of " + quoted(claim.name())
                                + "; with that, it and this obligation are proved"))
                : Optional.empty();
    }

    private Optional<SuggestedStep> asInvariant(GuidedClaim claim) {
        boolean isOfNow = claim.kind() == GuidedClaim.Kind.PROPERTY;
        if (!(isOfNow || claim.kind() == GuidedClaim.Kind.PROPERTY_SINCE_START)
                || claim.at(open.round(0).index()).filter(this::excludes).isEmpty()) {
            return Optional.empty();
        }
        GuidedClaim.Kind kind = isOfNow ? GuidedClaim.Kind.INVARIANT : GuidedClaim.Kind.INVARIANT_SINCE_START;
        return isProvedWith(new GuidedClaim(kind, claim.name(), claim.where(), claim.at(), claim.guidance()))
                ? Optional.of(new SuggestedStep(
                        "the first state violates the property " + quoted(claim.name())
                                + ", but proofs assume only invariants",
                        "state " + quoted(claim.name()) + " with spec.invariant instead of spec.property; then "
                                + (claim.name().equals(open.name())
                                        ? "its obligations are"
                                        : "it and this obligation are")
                                + " proved"))
                : Optional.empty();
    }

    /** Whether the invariant, in place of the claim of its name, is proved, and the open obligation with it. */
    private boolean isProvedWith(GuidedClaim invariant) {
        Set<String> others = new HashSet<>(system.stated());
        system.terminations().forEach(chain -> others.add(chain.name()));
        others.remove(invariant.name());
        RoundSystem changed = system.withInvariants(others).withClaims(others).with(List.of(invariant));
        List<ProofObligation> asked = Obligations.of(changed).stream()
                .filter(each -> each.claim().equals(invariant.name())
                        || each.name().equals(open.obligation().name()))
                .toList();
        ComposedObligations composed = new ComposedObligations(changed);
        List<Sequent> sequents = new ArrayList<>();
        for (ProofObligation each : asked) {
            Sequent own = each.alternatives().get(0);
            if (trials.holds(own)) {
                sequents.add(own);
            } else if (composed.of(each).isPresent() && trials.holds(composed.sequent(each))) {
                sequents.add(composed.sequent(each));
            } else {
                return false;
            }
        }
        return sequents.stream().allMatch(trials::proves);
    }
}
