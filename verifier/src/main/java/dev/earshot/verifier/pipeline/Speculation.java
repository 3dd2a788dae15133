package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.Proofs.Decision;
import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.store.Results;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/**
 * The first proofs and the first runs, side by side. The proofs start on the guess that no run breaks a claim. If one
 * does, they are cancelled and their results are dropped, finished or not. So nothing depends on which task ends first.
 *
 * @param <P> the processes
 */
final class Speculation<P extends RoundProcess<?, ?>> {
    /** How long proofs may keep the first exploration waiting for a thread. */
    private static final Duration HEAD_START = Duration.ofSeconds(2);

    /** How far the proofs are. Only the thread that calls {@link #prove} changes it. */
    private enum State {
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

    private final Context<P> context;
    private final Prover prover;
    private final Proofs proofs;
    private final FutureTask<Map<String, Unbroken>> exploring;
    private final RunSearches<P> runs;

    private volatile State state;

    /** Whether the exploration leaves out claims that the store has. */
    private volatile boolean isPartial;

    Speculation(Context<P> context) {
        this.context = context;
        this.state = context.options.quick() ? State.FAILED : State.PROVING;
        this.prover = context.scheduler.prover(context.options.proving());
        this.proofs = context.proofs(prover);
        this.runs = context.searches(context.system, () -> state == State.FAILED && isPartial, this::refuted);
        this.exploring = context.scheduler.task("first runs", this::explore);
    }

    /**
     * The decisions, unless a small group has a counterexample or nothing is to be proved.
     *
     * @param crossChecks queues tasks for the threads that the proofs leave idle
     */
    Optional<Map<ProofObligation, Decision>> prove(Runnable crossChecks) {
        if (state == State.FAILED) {
            return Optional.empty();
        }
        prover.beforeLongAttempts(this::sample);
        context.scheduler.atTheLatest(HEAD_START, exploring);
        Optional<Map<ProofObligation, Decision>> decided = proofs.attempt(
                () -> {
                    context.scheduler.queue(exploring);
                    crossChecks.run();
                },
                proved -> {
                    state = State.PROVED;
                    context.tellAll(proved);
                });
        state = decided.filter(Verification::areProved).isPresent() ? State.PROVED : State.FAILED;
        return decided;
    }

    /** The proofs, unless a run has cancelled them. */
    Optional<Proofs> proofs() {
        return prover.isCancelled() ? Optional.empty() : Optional.of(proofs);
    }

    /** The first runs as a cross-check, after all was proved. */
    RunSearches<P> crossCheck() {
        Map<String, Unbroken> explored = Workers.result(exploring);
        if (runs.broken().isEmpty()) {
            explored.forEach((claim, found) -> unbroken(claim).keep(found));
        }
        return runs;
    }

    /** The first runs against all claims, whatever the store has: what they cover guides the later searches. */
    RunSearches<P> firstRuns() {
        exploring.run();
        Workers.result(exploring);
        if (!isPartial) {
            return runs;
        }
        RunSearches<P> again = context.searches(context.system, () -> false, context::tellRefuted);
        again.first(again.open(), Integer.MAX_VALUE, () -> false);
        return again;
    }

    private synchronized void sample() {
        if (state == State.PROVING) {
            exploring.run();
            Workers.result(exploring);
            runs.beforeLongProofs();
        }
    }

    private void refuted(String claim, Trace run) {
        if (state == State.PROVING) {
            prover.cancel();
        }
        context.tellRefuted(claim, run);
    }

    /** Explores the claims that the store does not have, and returns how far. */
    private Map<String, Unbroken> explore() {
        Set<String> claims = runs.open();
        Map<String, Unbroken> stored = new LinkedHashMap<>();
        if (state != State.FAILED) {
            claims.forEach(claim -> unbroken(claim).find().ifPresent(found -> stored.put(claim, found)));
        }
        isPartial = claims.removeAll(stored.keySet());
        // few claims tell fewer states apart, and would be explored further than all together
        int largest = stored.values().stream().mapToInt(Unbroken::largest).max().orElse(Integer.MAX_VALUE);
        Unbroken found = new Unbroken(runs.first(claims, largest, () -> state == State.PROVED));
        return claims.stream().collect(Collectors.toMap(claim -> claim, claim -> found));
    }

    private Results.Entry<Unbroken> unbroken(String claim) {
        return context.results.of(Unbroken.class, () -> context.ofRuns(context.read, claim));
    }
}
