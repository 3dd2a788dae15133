package dev.earshot.verifier.advice;

import static dev.earshot.verifier.advice.AdviceFormatting.quoted;

import dev.earshot.verifier.advice.ClaimAdvice.SuggestedStep;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.transition.GoodRoundChain;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StatedClaim;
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
        return repeated()
                .or(() -> system.claims().stream()
                        .flatMap(claim -> widened(claim).or(() -> asInvariant(claim)).stream())
                        .findFirst());
    }

    private boolean excludes(StatedClaim.At at) {
        return !model.holds(at.formula(), Map.of());
    }

    /** A claim of an earlier good round that the one before this round does not repeat. */
    private Optional<SuggestedStep> repeated() {
        if (open.kind() != Obligation.Kind.LINK) {
            return Optional.empty();
        }
        GoodRoundChain chain = open.termination().orElseThrow();
        List<GuidedClaim> earlier = new ArrayList<>(chain.start().stream().toList());
        chain.links().stream()
                .map(GoodRoundChain.Link::reached)
                .takeWhile(
                        reached -> !reached.name().equals(open.sequent().goal().label()))
                .forEach(earlier::add);
        for (int i = earlier.size() - 2; i >= 0; i--) {
            GuidedClaim claim = earlier.get(i);
            Labelled again = new Labelled(claim.name(), claim.at().get(0).formula());
            if (excludes(claim.at().get(0)) && trials.proves(OpenObligation.assuming(open.sequent(), List.of(again)))) {
                return Optional.of(new SuggestedStep(
                        "a good round knows only the then(…) before it, and this one needs " + quoted(claim.name()),
                        "repeat " + quoted(claim.name()) + " in each then(…) up to "
                                + quoted(earlier.get(earlier.size() - 1).name()) + "; with it, this round is proved"));
            }
        }
        return Optional.empty();
    }

    /** An invariant that is stated after other rounds only. */
    private Optional<SuggestedStep> widened(GuidedClaim claim) {
        int round = open.obligation().round();
        if (!claim.isInvariant() || claim.at().isEmpty() || claim.at(round).isPresent()) {
            return Optional.empty();
        }
        StatedClaim.At first = claim.at().get(0);
        List<StatedClaim.At> readings = new ArrayList<>(claim.at());
        readings.add(new StatedClaim.At(round, first.formula(), first.defined()));
        readings.sort(Comparator.comparingInt(StatedClaim.At::round));
        GuidedClaim wider = new GuidedClaim(claim.kind(), claim.name(), claim.where(), readings, claim.guidance());
        return excludes(first) && isProvedWith(wider)
                ? Optional.of(new SuggestedStep(
                        "the first state violates " + quoted(claim.name()) + ", which is not stated for it",
                        "add " + open.previous() + " to the after(…) of " + quoted(claim.name())
                                + "; with that, it and this obligation are proved"))
                : Optional.empty();
    }

    private Optional<SuggestedStep> asInvariant(GuidedClaim claim) {
        boolean isOfNow = claim.kind() == StatedClaim.Kind.PROPERTY;
        if (!(isOfNow || claim.kind() == StatedClaim.Kind.PROPERTY_SINCE_START)
                || claim.at(open.obligation().round()).filter(this::excludes).isEmpty()) {
            return Optional.empty();
        }
        StatedClaim.Kind kind = isOfNow ? StatedClaim.Kind.INVARIANT : StatedClaim.Kind.INVARIANT_SINCE_START;
        return isProvedWith(new GuidedClaim(kind, claim.name(), claim.where(), claim.at(), claim.guidance()))
                ? Optional.of(new SuggestedStep(
                        "the first state violates the property " + quoted(claim.name())
                                + ", and no proof may assume a property",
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
        return asked.stream().allMatch(each -> trials.holds(each.alternatives().get(0)))
                && asked.stream()
                        .allMatch(each -> trials.proves(each.alternatives().get(0)));
    }
}
