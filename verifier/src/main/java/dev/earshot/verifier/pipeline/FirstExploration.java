package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.proof.ObligationContext;
import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.store.TaskResultCache;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/**
 * The exploration of the first phases in small groups, which every verification makes. It runs beside the proofs,
 * and the later searches for runs go on from what it has covered.
 *
 * @param <P> the processes
 */
final class FirstExploration<P extends RoundProcess<?, ?>> {
    /** How long proofs may keep the exploration waiting for a thread. */
    private static final Duration HEAD_START = Duration.ofSeconds(2);

    /** How far the proofs beside the exploration are. */
    enum ProofState {
        /** A run against a claim cancels them. */
        PROVING,
        /** A run against a claim contradicts them. */
        PROVED,
        /** Something is open, so all claims have to be explored. */
        FAILED
    }

    /**
     * That no run of the first exploration breaks a claim.
     *
     * @param largest the largest group that the budget let it enter
     */
    private record Unbroken(int largest) {}

    private final ObligationContext<P> context;
    private final Runnable cancelProofs;
    private final FutureTask<Map<String, Unbroken>> exploring;
    private final RunSearches<P> runs;
    private Optional<RunSearches<P>> awaited = Optional.empty();

    /** Only the thread that runs the stages changes it. */
    private volatile ProofState proofs;

    /** Whether the exploration leaves out claims that the store has. */
    private volatile boolean isPartial;

    /** An exploration that has not been queued. */
    FirstExploration(ObligationContext<P> context, ProofState proofs, Runnable cancelProofs) {
        this.context = context;
        this.proofs = proofs;
        this.cancelProofs = cancelProofs;
        this.runs =
                context.searches(context.system, () -> this.proofs == ProofState.FAILED && isPartial, this::refuted);
        this.exploring = context.scheduler.task("first runs", this::explore);
    }

    /** Queues the exploration for obligations that are all proved. */
    static <P extends RoundProcess<?, ?>> FirstExploration<P> afterProofs(ObligationContext<P> context) {
        FirstExploration<P> exploration = new FirstExploration<>(context, ProofState.PROVED, () -> {});
        exploration.queue();
        return exploration;
    }

    /** Queues it for an idle thread. */
    void queue() {
        context.scheduler.queue(exploring);
    }

    /** Lets it begin after a short time even if the proofs have all threads, since it may cancel those. */
    void startAfterHeadStart() {
        context.scheduler.atTheLatest(HEAD_START, exploring);
    }

    void proofsAre(ProofState state) {
        proofs = state;
    }

    /** Explores now, and samples larger groups, before a long attempt at a proof. Callable from any thread. */
    synchronized void sampleBeforeLongProofs() {
        if (proofs == ProofState.PROVING) {
            exploring.run();
            Workers.result(exploring);
            runs.beforeLongProofs();
        }
    }

    /** Waits for the exploration, once the proofs have ended, and returns the searches that go on from it. */
    RunSearches<P> await() {
        if (awaited.isEmpty()) {
            awaited = Optional.of(proofs == ProofState.PROVED ? stored() : ofAllClaims());
        }
        return awaited.get();
    }

    /** Stores the result after inference has proved all, unless the exploration was cut short. */
    void storeIfComplete() {
        if (!isPartial) {
            stored();
        }
    }

    private RunSearches<P> stored() {
        Map<String, Unbroken> explored = Workers.result(exploring);
        if (runs.broken().isEmpty()) {
            explored.forEach((claim, found) -> unbroken(claim).keep(found));
        }
        return runs;
    }

    /** Explores all claims, whatever the store has: what that covers guides the later searches. */
    private RunSearches<P> ofAllClaims() {
        exploring.run();
        Workers.result(exploring);
        if (!isPartial) {
            return runs;
        }
        RunSearches<P> again = context.searches(context.system, () -> false, context::tellRefuted);
        again.first(again.open(), Integer.MAX_VALUE, () -> false);
        return again;
    }

    private void refuted(String claim, Trace run) {
        if (proofs == ProofState.PROVING) {
            cancelProofs.run();
        }
        context.tellRefuted(claim, run);
    }

    /** Explores the claims that the store does not have, and returns how far. */
    private Map<String, Unbroken> explore() {
        Set<String> claims = runs.open();
        Map<String, Unbroken> stored = new LinkedHashMap<>();
        if (proofs != ProofState.FAILED) {
            claims.forEach(claim -> unbroken(claim).find().ifPresent(found -> stored.put(claim, found)));
        }
        isPartial = claims.removeAll(stored.keySet());
        // few claims tell fewer states apart, and would be explored further than all together
        int largest = stored.values().stream().mapToInt(Unbroken::largest).max().orElse(Integer.MAX_VALUE);
        Unbroken found = new Unbroken(runs.first(claims, largest, () -> proofs == ProofState.PROVED));
        return claims.stream().collect(Collectors.toMap(claim -> claim, claim -> found));
    }

    private TaskResultCache.Entry<Unbroken> unbroken(String claim) {
        return context.results.of(Unbroken.class, () -> context.ofRuns(context.read, claim));
    }
}
