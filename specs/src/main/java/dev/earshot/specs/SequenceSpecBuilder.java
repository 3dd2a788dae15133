package dev.earshot.specs;

import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Spec.Constraint;
import dev.earshot.specs.Spec.Enforced;
import dev.earshot.specs.Spec.Guide;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Adds what a part states to a specification of its sequence, with the part's source lines.
 *
 * @param <P> the sequence
 * @hidden
 */
@Internal
@NullMarked
public record SequenceSpecBuilder<P>(Spec<P> spec) {
    /** Adds a constraint. */
    public void constrain(Constraint<P> it) {
        spec.constraints.add(it);
    }

    /** Adds a condition on initial states. */
    public void given(Assumption<P> it) {
        spec.given.add(it);
    }

    /** Adds an assumption, which the enforced condition may have to imply. */
    public void assume(Assumption<P> it, boolean isAwaited) {
        spec.assumptions.add(it);
        if (!isAwaited && !it.toleratesLoss()) {
            spec.unawaited.add(it.name());
        }
    }

    /** Whether an enforced condition has to imply the assumption. */
    public boolean isAwaited(Assumption<?> it) {
        return !it.toleratesLoss() && !spec.unawaited.contains(it.name());
    }

    /** Sets the enforced condition. */
    public void enforce(Enforced<P> it) {
        spec.enforced = it;
    }

    /** Adds a claim; a step claim becomes a lemma. */
    public void claim(Claim<P> it) {
        spec.claims.add(it);
        if (it.kind() == Claim.Kind.STEP) {
            spec.lemmas.add(it.name());
        }
    }

    /** Adds guidance for something that was added. */
    public void guide(Guide<P> it) {
        spec.names.add(it.claim());
        spec.guides.add(it);
    }

    /** Adds a termination. */
    public void termination(
            String name, StackTraceElement where, Optional<Claim.OfState<P>> start, List<GoodPhases.Link<P>> links) {
        GoodPhases<P> phases = new GoodPhases<>(name, where, spec.roundsPerPhase(), start, links);
        phases.isOfPart = true;
        spec.terminations.add(phases);
    }

    /** Claims each termination that was added again, with another goal. */
    public static <P> void terminate(Spec<P> spec, String name, StateClaim<P> goal) {
        List<GoodPhases<P>> known =
                spec.terminations.stream().filter(it -> it.isOfPart).toList();
        StackTraceElement where = Spec.caller();
        if (known.isEmpty()) {
            throw new ProtocolException("termination \"" + name + "\" at " + ProtocolException.place(where)
                    + ": the second part claims no termination; state one there, or use spec.termination");
        }
        for (GoodPhases<P> phases : known) {
            List<GoodPhases.Link<P>> links = new ArrayList<>(phases.links());
            links.add(new GoodPhases.Link<>(
                    links.remove(links.size() - 1).conditions(), "the goal is reached", goal, where));
            Spec<P> one = new Spec<>(spec.phase, spec.order);
            one.terminations.add(new GoodPhases<>(
                    known.size() == 1 ? name : name + " (" + phases.name() + ")",
                    where,
                    spec.roundsPerPhase(),
                    phases.start(),
                    links));
            spec.include(one, any -> true);
        }
    }
}
