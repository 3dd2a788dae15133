package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What can be seen of a state, to compare it with one that is taken to be like it. One per thread.
 *
 * @param <P> the process
 */
@NullMarked
final class StateComparison<P extends RoundProcess<?, ?>> {
    private static final int MOST_SUCCESSORS = 20_000;

    /** Thrown for a state whose successors are too many to compare. */
    static final class TooManySuccessors extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooManySuccessors() {
            super(null, null, false, false);
        }
    }

    private final SearchSpace<P> plan;
    private final Consumer<int[]> normalise;
    private final Random random;
    private final HeardOfAssignments<P> hearing;
    private final ClaimChecks<P> checks;
    private final List<GoodPhasesTrial> goodPhases;
    private int @Nullable [] picked;
    private long allSuccessors;

    /** @param normalise changes a state to the one that stands for it */
    StateComparison(SearchSpace<P> plan, Consumer<int[]> normalise, Random random) {
        this.plan = plan;
        this.normalise = normalise;
        this.random = random;
        this.hearing = new HeardOfAssignments<>(plan, plan.setup().assumptions());
        this.checks = new ClaimChecks<>(plan, new Findings(plan.setup().claims().size()));
        this.goodPhases =
                plan.setup().terminations().stream().map(GoodPhasesTrial::new).toList();
    }

    /** A random successor of the state that was expanded last; null if it has none. */
    int @Nullable [] picked() {
        return picked;
    }

    /** The number of successors that were listed so far. */
    long allSuccessors() {
        return allSuccessors;
    }

    /** Whether both satisfy the same claims, and allow the same good rounds. */
    boolean satisfyTheSame(int[] state, int[] moved) {
        for (int i = 0; i < plan.setup().claims().size(); i++) {
            Claim<P> claim = plan.setup().claims().get(i);
            if (claim.kind() != Claim.Kind.STEP && checks.holdsIfDefined(i, state) != checks.holdsIfDefined(i, moved)) {
                return false;
            }
        }
        return goodPhases.stream().allMatch(phases -> phases.sameOf(state, moved));
    }

    /** What the good phases of one termination look at. */
    private final class GoodPhasesTrial {
        private final List<Claim.OfState<P>> claims = new ArrayList<>();
        private final List<HeardOfAssignments<P>> hearings = new ArrayList<>();

        GoodPhasesTrial(GoodPhases<P> phases) {
            phases.start().ifPresent(claims::add);
            for (GoodPhases.Link<P> link : phases.links()) {
                claims.add(new Claim.OfState<>(
                        Claim.Kind.PROPERTY, link.reached(), List.of(), link.claim(), link.where()));
                hearings.add(new HeardOfAssignments<>(plan, link.conditions()));
            }
        }

        boolean sameOf(int[] state, int[] moved) {
            for (Claim.OfState<P> claim : claims) {
                if (value(claim, state) != value(claim, moved)) {
                    return false;
                }
            }
            // good rounds begin with a phase, so each condition applies at one place in it
            int perPhase = plan.rounds().perPhase();
            int first = plan.rounds().order().place(state[StateLayout.ROUND])
                    - plan.rounds().order().opening();
            for (int link = first; link >= 0 && link < hearings.size(); link += perPhase) {
                if (!hearings.get(link).of(state).equals(hearings.get(link).of(moved))) {
                    return false;
                }
            }
            return true;
        }

        /** 1 for true, 0 for false, -1 if its code throws, which it may in states that no good phase leads to. */
        private int value(Claim.OfState<P> claim, int[] state) {
            try {
                return checks.holds(claim.name(), claim.where(), claim.claim(), state) ? 1 : 0;
            } catch (ProtocolException e) {
                return -1;
            }
        }
    }

    /** The states that stand for the successors, each with the step claims that are false on the way; picks one. */
    Set<List<Integer>> successors(int[] state, Expander<P> expander) {
        Set<List<Integer>> found = new HashSet<>();
        picked = null;
        int[] count = {0};
        expander.expand(state, hearing.of(state), new Expander.Sink() {
            @Override
            public void next(int[] successor, int changed) {
                if (++count[0] > MOST_SUCCESSORS) {
                    throw new TooManySuccessors();
                }
                allSuccessors++;
                int[] to = successor.clone();
                if (random.nextInt(count[0]) == 0) {
                    picked = to.clone();
                }
                normalise.accept(to);
                List<Integer> seen = new ArrayList<>();
                for (int number : to) {
                    seen.add(number);
                }
                for (int i = 0; i < plan.setup().claims().size(); i++) {
                    if (plan.setup().claims().get(i).kind() == Claim.Kind.STEP
                            && !checks.holdsIfDefined(i, state, successor, expander)) {
                        seen.add(-1 - i);
                    }
                }
                found.add(seen);
            }

            @Override
            public void undefined() {
                found.add(List.of());
            }
        });
        return found;
    }
}
