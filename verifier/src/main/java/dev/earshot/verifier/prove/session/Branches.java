package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.Branch;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Checks whether each branch in the code of the rounds can be taken from a state that satisfies the invariants, under
 * the assumptions. No claim says anything about a branch that is never taken.
 */
public final class Branches {
    /** The wording for a branch whose reachability is unknown. */
    public static final String OPEN = "it is not known whether the code goes where ";

    /**
     * The most units for one check, and for the searches for one branch before no larger group is entered. That is about
     * the effort of one obligation; a branch that small groups take needs a tenth of it.
     */
    private static final long BUDGET = 500_000;

    /** A longer condition of an open branch is cut. */
    private static final int SHOWN = 160;

    private final Prover prover;
    private final Premises premises;
    private final SmallestGroups groups;
    private final int largest;

    /**
     * @param groups the smallest that the constraints allow
     * @param largest the largest n for which a state is searched, if any so small is allowed
     */
    Branches(Prover prover, RoundSystem system, SmallestGroups groups, int largest) {
        this.prover = prover;
        this.premises = new Premises(system);
        this.groups = groups;
        this.largest = Math.max(largest, Math.min(groups.least(), 10));
    }

    /** The settings with budgets that are in proportion to a note. */
    static Settings limited(Settings settings) {
        return new Settings(
                settings.attempts().stream()
                        .map(each -> new Settings.Attempt(each.tier(), limited(each.effort()), each.seed()))
                        .toList(),
                limited(settings.finite()),
                settings.nMin(),
                settings.nCheck(),
                settings.nMax());
    }

    private static Effort limited(Effort effort) {
        return new Effort(Math.min(BUDGET, effort.perCheck()), Math.min(BUDGET, effort.perSequent()));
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

    List<String> lines(RoundRelation round, Obstacles obstacles, Function<CodePlace, Optional<String>> sources) {
        List<String> lines = new ArrayList<>();
        for (Obstacle each : obstacles.all()) {
            Branch branch = round.branches().get(each.branch());
            String what = each.isProved()
                    ? branch.taken().equals(Literal.FALSE)
                            ? "this test or assertion always has the same outcome"
                            : "a branch of this line is never taken, for any n"
                                    + sources.apply(branch.where())
                                            .map(line -> ": " + abridged(line.strip()))
                                            .orElse("")
                    : OPEN + abridged(branch.taken().toString()) + "; no state "
                            + (each.none() < groups.least() ? "" : "of up to " + each.none() + " processes ")
                            + "was found in which it does";
            lines.add(branch.where() + " in round " + round.name() + ": " + what);
        }
        return lines;
    }

    private static String abridged(String condition) {
        return condition.length() <= SHOWN ? condition : condition.substring(0, SHOWN) + "…";
    }

    private Optional<Obstacle> obstacle(RoundRelation round, int index) {
        Branch branch = round.branches().get(index);
        String name = "a branch of " + round.name() + " at " + branch.where();
        List<Labelled> state = premises.receiving(round.index());
        List<Labelled> there = new ArrayList<>(state);
        there.add(new Labelled(name, branch.somewhere()));
        Sequent never = new Sequent(name, there, new Labelled("never", Literal.FALSE));
        ModelQuery model =
                prover.query("model").integers(ModelQuery.Integers.SMALL_FIRST).use(ModelQuery.Use.WITNESS);
        int none = groups.least() - 1;
        long effort = 0;
        for (int n = groups.least(); n <= largest && effort < BUDGET; n++) {
            SearchResult search = prover.search(never, model.among(n)).last();
            effort += search.effort();
            if (search instanceof SearchResult.Found) {
                return Optional.empty();
            }
            if (search instanceof SearchResult.None && none == n - 1) {
                none = n;
            }
        }
        // where the groups were too hard to search, little says that the branch is dead, and proofs are costly too
        Outcome proof = prover.proveAsWritten(never, effort < BUDGET || none == largest);
        return Optional.of(new Obstacle(index, proof instanceof Outcome.Proved, none));
    }
}
