package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.reduction.schemes.Schemes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Offers the {@linkplain Schemes#last last member} of a large set where the goal asks for a process that many rank with.
 *
 * <p>Take the goal "some w has a majority with {@code ts' >= ts'(w)}", and a majority that the hypotheses count. Its member
 * with the least {@code ts'} is such a w. Any other member is refuted by a lower one, and the search would never end.
 */
final class LastMembers {
    private final Problem problem;

    /** The counts in the existential formulas of the goal that one model makes false. */
    private final Set<NamedBinder> rankings = new LinkedHashSet<>();

    LastMembers(Problem problem) {
        this.problem = problem;
    }

    /** The model has no witness of this existential formula. */
    void lacksWitness(NamedBinder some) {
        if (!problem.isOfGoal(some.name())) {
            return;
        }
        for (Function function : Rewriting.functions(some.body())) {
            NamedBinder named = problem.names.of(function);
            if (named != null && named.isCount()) {
                rankings.add(named);
            }
        }
    }

    /** Whether the set may supply a witness. A mailbox has operations that give its last member. */
    boolean appliesTo(LargeSet set) {
        return set.side().isInside()
                && set.mailbox() == null
                && !problem.isOfGoal(set.side().count().name());
    }

    /** That the set has a last member, for each order that the goal has asked for so far. */
    List<Scheme> of(LargeSet set) {
        return rankings.stream()
                .map(ranking -> problem.schemes.last(set.side().count(), ranking))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }
}
