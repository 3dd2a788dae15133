package dev.earshot.verifier.session;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.obligation.ComposedObligation;
import dev.earshot.verifier.obligation.ComposedObligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.ProofSearch;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Prover.Patience;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.smt.strategy.ProofStrategy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The cheap tasks that settle most obligations: a short attempt at the proof of each, and the bounded check, which
 * searches small groups for a counterexample to all with the same premises.
 * Each runs once, and neither depends on the other. Obligations with several alternatives have none.
 *
 * <p>An obligation that is false of its own round is {@linkplain #composed composed} with the earlier rounds of its
 * phase. It counts as refuted only if that form is false too.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class BoundedObligationCheck {
    private final Prover prover;
    private final VerificationScheduler scheduler;
    private final Map<List<Labelled>, List<ProofObligation>> alike = new LinkedHashMap<>();
    private final Memo<List<Labelled>, List<SmallGroups>> searched;
    private final ComposedObligations composed;
    private final Memo<Sequent, SmallGroups> searchedAlone;
    private final Map<ProofObligation, Glance> glances = new ConcurrentHashMap<>();

    /** The obligations that {@link #passes} has seen refuted; which these are depends on timing. */
    private final Set<ProofObligation> seenRefuted = ConcurrentHashMap.newKeySet();

    private final Consumer<ProofObligation> whenRefuted;

    private record Glance(ProofSearch.Goal goal, long nanos) {}

    /**
     * Tasks that have not begun.
     *
     * @param inferred the proofs that inference has found
     * @param least the smallest group that the constraints allow
     * @param whenRefuted is given each obligation that is seen to be refuted, from any thread, and perhaps again
     */
    public BoundedObligationCheck(
            Prover prover,
            VerificationScheduler scheduler,
            List<ProofObligation> obligations,
            ComposedObligations composed,
            ProofMemory inferred,
            int least,
            Consumer<ProofObligation> whenRefuted) {
        this.whenRefuted = whenRefuted;
        this.composed = composed;
        this.prover = prover;
        this.scheduler = scheduler;
        for (ProofObligation obligation : obligations) {
            if (obligation.alternatives().size() == 1) {
                alike.computeIfAbsent(sequent(obligation).hypotheses(), any -> new ArrayList<>())
                        .add(obligation);
            }
        }
        this.searched = new Memo<>(premises -> prover.searched(sequents(premises), least));
        // the counterexample that is shown of a composed obligation is searched anew, with all fields
        this.searchedAlone = new Memo<>(
                sequent -> !inferred.isEmpty() && inferred.recalled(sequent).isPresent()
                        ? prover.screenedAgain(sequent, least)
                        : prover.screened(sequent, least));
    }

    private static Sequent sequent(ProofObligation obligation) {
        return obligation.alternatives().get(0);
    }

    private List<ProofObligation> having(List<Labelled> premises) {
        return alike.getOrDefault(premises, List.of());
    }

    private List<Sequent> sequents(List<Labelled> premises) {
        return having(premises).stream().map(BoundedObligationCheck::sequent).toList();
    }

    /** The goals that are searched together with that of an obligation, itself among them. */
    public List<Labelled> searchedWith(ProofObligation obligation) {
        return sequents(sequent(obligation).hypotheses()).stream()
                .map(Sequent::goal)
                .toList();
    }

    /** The search of the small groups of a single or a composed obligation, which is done now unless it was. */
    public Optional<SmallGroups> small(ProofObligation obligation) {
        if (obligation.alternatives().size() != 1) {
            return Optional.empty();
        }
        List<Labelled> premises = sequent(obligation).hypotheses();
        int index = having(premises).indexOf(obligation);
        // no two composed obligations have the same cone, as a rule
        return Optional.of(
                index < 0
                        ? searchedAlone.of(sequent(obligation))
                        : searched.of(premises).get(index));
    }

    private Optional<Outcome.Refuted> counterexample(ProofObligation obligation) {
        return small(obligation).flatMap(SmallGroups::refuted);
    }

    /** The composed form of an obligation, if a group refutes its own round. The small ones are searched now. */
    public Optional<ComposedObligation> composed(ProofObligation single) {
        return counterexample(single).flatMap(any -> composed.of(single));
    }

    /** A counterexample to the last form of the obligation that there is to try. */
    private Optional<Outcome.Refuted> finalCounterexample(ProofObligation single) {
        Optional<Outcome.Refuted> found = counterexample(
                composed(single).map(ComposedObligation::composed).orElse(single));
        found.ifPresent(any -> whenRefuted.accept(single));
        return found;
    }

    /**
     * By obligation, the fewest processes in a counterexample, which may be no state that the code can be in. All that
     * have the premises of a wanted one are searched, so the result is the same whichever that is.
     */
    public Map<ProofObligation, Integer> refuted(Predicate<ProofObligation> wanted) {
        Map<List<ProofObligation>, Future<?>> tasks = new LinkedHashMap<>();
        for (List<ProofObligation> group : alike.values()) {
            if (group.stream().anyMatch(wanted)) {
                ProofObligation last = group.get(group.size() - 1);
                tasks.put(group, scheduler.first("small groups: " + last.name(), () -> small(last)));
            }
        }
        Map<ProofObligation, Future<Optional<Outcome.Refuted>>> last = new LinkedHashMap<>();
        tasks.forEach((group, task) -> {
            Workers.result(task);
            for (ProofObligation each : group) {
                if (composed(each).isEmpty()) {
                    last.put(each, CompletableFuture.completedFuture(finalCounterexample(each)));
                } else if (wanted.test(each)) {
                    last.put(each, scheduler.first("small groups: " + each.name(), () -> finalCounterexample(each)));
                }
            }
        });
        Map<ProofObligation, Integer> refuted = new LinkedHashMap<>();
        last.forEach((each, task) -> Workers.result(task).ifPresent(found -> refuted.put(each, found.n())));
        return refuted;
    }

    /**
     * Glances at the proofs of the wanted obligations, and searches small groups only where that fails.
     *
     * @return false as soon as a small group has a counterexample
     */
    public boolean passes(Predicate<ProofObligation> wanted) {
        AtomicBoolean isRefuted = new AtomicBoolean();
        List<Future<?>> tasks = new ArrayList<>();
        for (List<ProofObligation> group : alike.values()) {
            for (ProofObligation obligation : group.stream().filter(wanted).toList()) {
                tasks.add(scheduler.first(obligation.name(), () -> {
                    if (!isRefuted.get() && !glance(obligation) && isRefuted(obligation, group)) {
                        isRefuted.set(true);
                    }
                    return obligation;
                }));
            }
        }
        tasks.forEach(Workers::result);
        return !isRefuted.get();
    }

    /** Whether it has a counterexample, or one of its group has that cannot be composed. */
    private boolean isRefuted(ProofObligation obligation, List<ProofObligation> group) {
        Optional<ProofObligation> refuted = group.stream()
                .filter(each ->
                        counterexample(each).isPresent() && composed.of(each).isEmpty())
                .findFirst()
                .or(() -> finalCounterexample(obligation).map(any -> obligation));
        refuted.ifPresent(seenRefuted::add);
        refuted.ifPresent(whenRefuted);
        return refuted.isPresent();
    }

    /** Whether {@link #refuted} has a wanted obligation. Nothing is searched if one is known. */
    public boolean refutesAny(Predicate<ProofObligation> wanted) {
        return seenRefuted.stream().anyMatch(wanted)
                || refuted(wanted).keySet().stream().anyMatch(wanted);
    }

    private boolean glance(ProofObligation obligation) {
        if (searched.has(sequent(obligation).hypotheses())
                && counterexample(obligation).isPresent()) {
            return false;
        }
        long start = System.nanoTime();
        ProofSearch.Goal goal = new ProofSearch.Goal(prover, sequent(obligation));
        boolean isProved = goal.glance().isPresent();
        glances.put(obligation, new Glance(goal, System.nanoTime() - start));
        return isProved;
    }

    /** The proof that {@link #passes} has found, as long as its small groups have not been searched. */
    public Optional<Outcome.Proved> unchecked(ProofObligation obligation) {
        return Optional.ofNullable(glances.get(obligation))
                .filter(any -> !searched.has(sequent(obligation).hypotheses()))
                .flatMap(it -> it.goal().glance());
    }

    /** How long {@link #passes} has spent on its proof. */
    public long nanos(ProofObligation obligation) {
        Glance glance = glances.get(obligation);
        return glance == null ? 0 : glance.nanos();
    }

    /**
     * Searches the small groups of an obligation with one alternative, and then its proof.
     *
     * @param mayGoOn is asked before the long attempts
     */
    public Outcome prove(ProofObligation obligation, Patience patience, BooleanSupplier mayGoOn) {
        SmallGroups small = small(obligation).orElseThrow();
        Glance glance = glances.get(obligation);
        ProofSearch.Goal goal = glance == null ? new ProofSearch.Goal(prover, small.sequent()) : glance.goal();
        return goal.prove(small, patience, mayGoOn);
    }

    /** The same for a composed obligation that inference can cut, with only the attempts that cost less than that. */
    public Outcome proveBeforeCutting(ProofObligation composed) {
        SmallGroups small = small(composed).orElseThrow();
        return new ProofSearch.Goal(prover, small.sequent(), ProofStrategy.beforeCutting(small.sequent()))
                .prove(small, Patience.LITTLE);
    }
}
