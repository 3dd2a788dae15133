package dev.earshot.cli.verify;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs verifications before their turn, two at a time: one alone leaves processors idle while it reads, and during its
 * last proofs. Each holds back its progress until it is awaited, so the output keeps its order.
 */
final class Lookahead implements AutoCloseable {
    private final ExecutorService threads =
            Executors.newFixedThreadPool(Math.min(2, Runtime.getRuntime().availableProcessors()), task -> {
                Thread thread = new Thread(task, "earshot-protocol");
                thread.setDaemon(true);
                return thread;
            });
    private final Set<Verifier> unfinished = ConcurrentHashMap.newKeySet();

    /** One verification, which may be waiting, running or done. */
    static final class Started implements Progress {
        private final List<Consumer<Progress>> untold = new ArrayList<>();
        private Progress listener;
        private Future<Report> report;

        /** Tells what was held back and all that follows, and gives the report. Throws what the verification threw. */
        Report await(Progress progress) throws InterruptedException {
            synchronized (this) {
                untold.forEach(event -> event.accept(progress));
                listener = progress;
            }
            try {
                return report.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw (RuntimeException) e.getCause();
            }
        }

        private synchronized void tell(Consumer<Progress> event) {
            if (listener == null) {
                untold.add(event);
            } else {
                event.accept(listener);
            }
        }

        @Override
        public void at(int done, int total, String task) {
            tell(progress -> progress.at(done, total, task));
        }

        @Override
        public void decided(String claim, ObligationReport obligation) {
            tell(progress -> progress.decided(claim, obligation));
        }

        @Override
        public void allDecided(List<ObligationReport> obligations) {
            tell(progress -> progress.allDecided(obligations));
        }

        @Override
        public void refuted(String claim, Trace run) {
            tell(progress -> progress.refuted(claim, run));
        }
    }

    /** Queues a verification behind those that were started before. */
    Started start(Function<Progress, Verifier> making, Function<Verifier, Report> work) {
        Started started = new Started();
        Verifier verifier = making.apply(started);
        unfinished.add(verifier);
        started.report = threads.submit(() -> {
            try {
                if (threads.isShutdown()) {
                    throw new CancellationException();
                }
                return work.apply(verifier);
            } finally {
                unfinished.remove(verifier);
            }
        });
        return started;
    }

    /** Makes running verifications end soon, and begins no more; callable from any thread. */
    void cancel() {
        threads.shutdown();
        unfinished.forEach(Verifier::cancel);
    }

    @Override
    public void close() {
        cancel();
        try {
            // the solver should have returned before the process exits
            threads.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
