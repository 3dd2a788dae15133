package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The smallest groups that the constraints of an algorithm allow, as far as a search finds parameters for them.
 *
 * @param allowed how many processes they have, ascending; none if no allowed group was found
 */
public record SmallestGroups(List<Integer> allowed) {
    private static final int MANY = 4;
    private static final int LARGEST = 64;
    /** In larger groups who hears of whom is not searched: all hear of all, or nobody of anybody. */
    private static final int SEARCHED = 7;
    /** Larger groups are not searched at all. */
    private static final int SEARCHED_SIMPLY = 24;

    /** Copies the list. */
    public SmallestGroups {
        allowed = List.copyOf(allowed);
    }

    /** Searches them with the solver. */
    public static SmallestGroups of(Prover prover, RoundSystem system) {
        List<Labelled> constraints = new Premises(system).constraints();
        List<Integer> allowed = new ArrayList<>();
        for (int n = 1; n <= LARGEST && allowed.size() < MANY; n++) {
            if (system.constraints().isEmpty()
                    || prover.satisfiable("constraints", constraints, n) instanceof SearchResult.Found) {
                allowed.add(n);
            }
        }
        return new SmallestGroups(allowed);
    }

    /** The size of the smallest allowed group; 1 if none was found. */
    public int least() {
        return allowed.isEmpty() ? 1 : allowed.get(0);
    }

    /** Whether a structure of one of these groups satisfies the premises. */
    boolean witnessed(Prover prover, List<Labelled> premises) {
        for (int n : allowed) {
            if (n <= SEARCHED && hasWitness(prover, premises, n)) {
                return true;
            }
        }
        if (least() > SEARCHED_SIMPLY || allowed.isEmpty() || allowed.get(allowed.size() - 1) <= SEARCHED) {
            return false;
        }
        int larger = Math.max(least(), SEARCHED + 1);
        return hasWitness(prover, hearing(premises, Literal.TRUE), larger)
                || hasWitness(prover, hearing(premises, Literal.FALSE), larger);
    }

    private static boolean hasWitness(Prover prover, List<Labelled> premises, int n) {
        Sequent never = new Sequent("premises", premises, new Labelled("never", Literal.FALSE));
        ModelQuery witness = prover.query("witness")
                .among(n)
                .integers(ModelQuery.Integers.SMALL_FIRST)
                .use(ModelQuery.Use.WITNESS);
        return prover.search(never, witness).refuted().isPresent();
    }

    private static List<Labelled> hearing(List<Labelled> premises, Term heard) {
        return premises.stream()
                .map(premise -> new Labelled(
                        premise.label(),
                        Rewriting.replace(
                                premise.formula(),
                                (function, arguments) ->
                                        function == Vocabulary.HEARD ? heard : Terms.apply(function, arguments))))
                .toList();
    }

    /** As in {@code n = 1, 2, 3}. */
    @Override
    public String toString() {
        return "n = " + allowed.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
