package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.reduction.MailboxAxioms;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Covers the branches that random validation cases missed. For each missed outcome of a condition, the solver builds a
 * case and the real code runs it.
 */
@NullMarked
public final class BranchCoverageCases {
    private static final int LARGEST = 3;

    /** About how many units of the solver take as long as it does to hand it one instance of a term. */
    private static final int INSTANCE_EFFORT = 400;

    private static final int MOST_INSTANCES = 20_000;

    /**
     * What all cases of a validator reached.
     *
     * @param random how many were random
     * @param aimed how many the solver made
     * @param impossible how many could not be made
     * @param ways how many ways the conditions can turn out
     * @param taken how many of them some case took
     * @param nowhere how many others no small state can take
     * @param missed the rest, by their places in {@link Validator#ways}
     * @param passedOver how many more conditions were not looked at
     * @param outOfRange results that were not compared because an integer overflowed
     * @param leftOut how many cases were not compared, or only in part, since that would cost too much
     */
    public record BranchCoverage(
            int random,
            int aimed,
            int impossible,
            int ways,
            int taken,
            int nowhere,
            List<Integer> missed,
            int passedOver,
            long outOfRange,
            int leftOut) {}

    private final Prover prover;
    private final RoundSystem system;
    private final Validator<?> validator;
    private final long most;
    private long effort;
    private int nowhere;

    /**
     * @param system as the code says it
     * @param validator of that system
     * @param most the effort after which no further search begins
     */
    public BranchCoverageCases(Prover prover, RoundSystem system, Validator<?> validator, long most) {
        this.prover = prover;
        this.system = system;
        this.validator = validator;
        this.most = most;
    }

    /**
     * Runs a case for each way that is open.
     *
     * @return what was reached by all cases
     * @throws AssertionError if the code differs from the relation
     */
    public BranchCoverage run() {
        List<Integer> missed = new ArrayList<>();
        List<Way> ways = validator.ways();
        for (Way way : validator.open()) {
            if (isOpen(way) && !leadsTo(way)) {
                missed.add(ways.indexOf(way));
            }
        }
        Validator.Result result = validator.result();
        return new BranchCoverage(
                result.random(),
                result.given(),
                result.impossible(),
                result.ways(),
                result.ways() - result.open().size(),
                nowhere,
                missed,
                result.passedOver(),
                result.outOfRange(),
                result.leftOut());
    }

    private boolean isOpen(Way way) {
        return validator.open().stream().anyMatch(each -> each.condition().equals(way.condition()));
    }

    /** Whether the way was taken at last, or is found to lead nowhere in small groups. */
    private boolean leadsTo(Way way) {
        int none = 0;
        for (int n = 1; n <= LARGEST && effort <= most; n++) {
            SearchResult search = search(way, premises(way), n);
            if (search instanceof SearchResult.Found found) {
                validator.run(found.structure(), way.round());
                if (!isOpen(way) || leadsToWhenAllSend(way, n)) {
                    return true;
                }
            } else if (search instanceof SearchResult.None) {
                none++;
            }
        }
        nowhere += none == LARGEST ? 1 : 0;
        return none == LARGEST;
    }

    /** Writing nested keys out for the solver costs effort too, and is not begun if it would cost too much. */
    private SearchResult search(Way way, List<Labelled> premises, int n) {
        double instances = Prover.instances(premises, n);
        if (instances > MOST_INSTANCES) {
            return new SearchResult.GaveUp("the formulas are too large", 0);
        }
        SearchResult search = prover.satisfiable("a case for " + way, premises, n);
        effort += (long) (INSTANCE_EFFORT * instances) + search.effort();
        return search;
    }

    /** Nobody hears of a process whose {@code send} throws, so a case in which one does may miss the way. */
    private boolean leadsToWhenAllSend(Way way, int n) {
        RoundRelation round = system.rounds().get(way.round());
        List<Labelled> sending = round.defined().stream()
                .filter(each -> each.process().equals(Optional.of(round.sender())))
                .map(each -> new Labelled(each.what(), each.closed()))
                .toList();
        if (validator.executesRounds() && !sending.isEmpty()) {
            List<Labelled> premises = premises(way);
            premises.addAll(sending);
            SearchResult search = search(way, premises, n);
            if (search instanceof SearchResult.Found found) {
                validator.run(found.structure(), way.round());
            }
        }
        return !isOpen(way);
    }

    /**
     * Any state and heard-of sets in which it comes to the condition; what mailbox operations give, where it speaks of
     * them.
     */
    private List<Labelled> premises(Way way) {
        List<Labelled> premises = new ArrayList<>();
        premises.add(new Labelled("phases count from 0", Terms.ge(Vocabulary.phase(), Terms.integer(0))));
        Set<Function> asked = new HashSet<>();
        Set<Function> open = new HashSet<>(Rewriting.functions(way.reached()));
        while (asked.addAll(open)) {
            for (MailboxOperator operator : system.rounds().get(way.round()).operators()) {
                if (asked.contains(operator.function())) {
                    open.addAll(Rewriting.functions(operator.member()));
                    open.addAll(Rewriting.functions(operator.key()));
                    open.addAll(Rewriting.functions(operator.rank()));
                }
            }
        }
        for (MailboxOperator operator : system.rounds().get(way.round()).operators()) {
            if (asked.contains(operator.function())) {
                premises.addAll(MailboxAxioms.of(operator));
            }
        }
        premises.add(new Labelled("it comes to the condition", way.reached()));
        return premises;
    }
}
