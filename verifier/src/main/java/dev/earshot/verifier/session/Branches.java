package dev.earshot.verifier.session;

import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.SearchResult;
import dev.earshot.verifier.transition.Branch;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks whether each branch in the code of the rounds can be taken from a state that satisfies the invariants, under
 * the assumptions. No claim says anything about a branch that is never taken.
 */
public final class Branches {
    /** The wording for a branch whose reachability is unknown. */
    public static final String OPEN = "it is not known whether the code goes where ";

    private final Prover prover;
    private final Premises premises;
    private final SmallestGroups groups;
    private final int largest;

    /**
     * @param groups the smallest that the constraints allow
     * @param largest the largest n for which a state is searched, if any so small is allowed
     */
    Branches(Prover prover, TransitionSystem system, SmallestGroups groups, int largest) {
        this.prover = prover;
        this.premises = new Premises(system);
        this.groups = groups;
        this.largest = Math.max(largest, Math.min(groups.least(), 10));
    }

    /** One line for each branch of the round that is never taken, or of which that is not known. */
    public List<String> notSeen(RoundRelation round) {
        return lines(round, obstacles(round));
    }

    /**
     * A branch that was not seen to be taken.
     *
     * @param branch its place among those of the round
     * @param isProved whether it is proved that it never is
     * @param none the largest group up to which no state takes it
     */
    record Obstacle(int branch, boolean isProved, int none) {}

    /** Those of one round. */
    record Obstacles(List<Obstacle> all) {}

    /** What the obstacles of the round depend on, besides the settings of the prover. */
    List<?> inputs(RoundRelation round) {
        return List.of(premises.receiving(round.index()), round.branches(), groups, largest);
    }

    Obstacles obstacles(RoundRelation round) {
        return new Obstacles(IntStream.range(0, round.branches().size())
                .mapToObj(index -> obstacle(round, index))
                .flatMap(Optional::stream)
                .toList());
    }

    List<String> lines(RoundRelation round, Obstacles obstacles) {
        List<String> lines = new ArrayList<>();
        for (Obstacle each : obstacles.all()) {
            Branch branch = round.branches().get(each.branch());
            String what = each.isProved()
                    ? "the code never goes where " + branch.taken() + "; that is impossible for every n"
                    : OPEN + branch.taken() + "; no state "
                            + (each.none() < groups.least() ? "" : "of up to " + each.none() + " processes ")
                            + "was found in which it does";
            lines.add(branch.where() + " in round " + round.name() + ": " + what);
        }
        return lines;
    }

    private Optional<Obstacle> obstacle(RoundRelation round, int index) {
        Branch branch = round.branches().get(index);
        String name = "a branch of " + round.name() + " at " + branch.where();
        List<Labelled> state = premises.receiving(round.index());
        List<Labelled> there = new ArrayList<>(state);
        there.add(new Labelled(name, branch.somewhere()));
        int none = groups.least() - 1;
        for (int n = groups.least(); n <= largest; n++) {
            SearchResult search = prover.satisfiable(name, there, n);
            if (search instanceof SearchResult.Found) {
                return Optional.empty();
            }
            if (search instanceof SearchResult.None && none == n - 1) {
                none = n;
            }
        }
        Sequent never = new Sequent(name, there, new Labelled("never", Literal.FALSE));
        return Optional.of(new Obstacle(index, prover.proveForAll(never) instanceof Outcome.Proved, none));
    }
}
