package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.quorums.MinimalQuorums;
import dev.earshot.verifier.prove.reduction.systems.MeetingLaw;
import dev.earshot.verifier.prove.reduction.systems.QuorumNames;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Proves each law of quorums once, for all obligations. Each has a fixed budget, and the work is done by a prover of its
 * own, so what is proved does not depend on who asks first. Any number of threads may use it.
 *
 * <p>A law is used only if it is proved, and if {@link MinimalQuorums}, which shares nothing with the proof, finds no two
 * quorums that contradict it.
 */
@NullMarked
final class QuorumLaws {

    /** So many evaluated applications take about as long as one unit of the solver. */
    private static final long EVALUATED_PER_UNIT = 32;

    /** The constraints, and the parameters that they and the systems read. */
    private record Groups(Term constraints, List<Function> parameters) {}

    private final BiFunction<Sequent, List<ProofStrategy>, Optional<Certificate>> prover;
    private final LongConsumer spent;
    private final BooleanSupplier isCancelled;
    private final QuorumNames names = new QuorumNames();
    private final Map<MeetingLaw, Optional<Certificate>> proofs = new HashMap<>();
    private final Map<Groups, MinimalQuorums> searches = new HashMap<>();

    /**
     * @param prover tries strategies on a sequent
     * @param spent is told the units of each search for disjoint quorums
     * @param isCancelled whether no further law is tried
     */
    QuorumLaws(
            BiFunction<Sequent, List<ProofStrategy>, Optional<Certificate>> prover,
            LongConsumer spent,
            BooleanSupplier isCancelled) {
        this.prover = prover;
        this.spent = spent;
        this.isCancelled = isCancelled;
    }

    /** The names of the quorums that the laws are about. */
    QuorumNames names() {
        return names;
    }

    /** The proof of the law, if it may be used. */
    synchronized Optional<Certificate> proof(MeetingLaw law) {
        // a law with parts asks for theirs, so the map changes meanwhile
        Optional<Certificate> proof = proofs.get(law);
        if (proof == null) {
            proof = !isCancelled.getAsBoolean() && withstandsSearch(law) ? proved(law) : Optional.empty();
            proofs.put(law, proof);
        }
        return proof;
    }

    /** The cheap ways come first. A law with parts gets only those, since each part has had the others. */
    private Optional<Certificate> proved(MeetingLaw law) {
        boolean hasParts = law.hasParts(names);
        List<ProofStrategy> atMost = hasParts ? ProofStrategy.BY_COUNTING : ProofStrategy.FOR_LAWS;
        MeetingLaw listed = law.withRowsListed();
        return (hasParts ? prover.apply(law.theorem(), ProofStrategy.BY_PARTS) : Optional.<Certificate>empty())
                .or(() -> law.theoremOfAnySubgroups().flatMap(it -> prover.apply(it, ProofStrategy.BY_COUNTING)))
                .or(() -> prover.apply(listed.theorem(), ProofStrategy.BY_COUNTING))
                .or(() -> inSteps(listed.stepsByNumbers()))
                .or(() -> prover.apply(listed.theoremWithCandidates(), atMost));
    }

    private Optional<Certificate> inSteps(List<Sequent> steps) {
        List<Certificate.Step> all = new ArrayList<>();
        for (Sequent step : steps) {
            Optional<Certificate> proof = prover.apply(step, ProofStrategy.FOR_LAWS);
            if (proof.isEmpty()) {
                return proof;
            }
            all.addAll(proof.get().steps());
        }
        return steps.isEmpty() ? Optional.empty() : Optional.of(new Certificate(all));
    }

    private boolean withstandsSearch(MeetingLaw law) {
        Term constraints = Terms.and(law.given().stream().map(Labelled::formula).toList());
        List<Function> parameters = law.theorem().functions().stream()
                .filter(it -> it.role() == Role.PARAMETER && !it.equals(Function.N))
                .sorted(Comparator.comparing(Function::name))
                .toList();
        MinimalQuorums search = searches.computeIfAbsent(
                new Groups(constraints, parameters), it -> new MinimalQuorums(constraints, parameters, 1));
        long before = search.used();
        boolean withstands =
                search.hasGroups() && search.disjoint(law.one(), law.other()).isEmpty();
        spent.accept((search.used() - before) / EVALUATED_PER_UNIT);
        return withstands;
    }
}
