package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Words;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ObligationReport;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reports a verification's progress on stderr, each false claim as soon as it is known, and how the obligations stand. Results that arrive
 * together with the report are left to the report.
 */
final class VerifyProgress implements dev.earshot.verifier.Progress, AutoCloseable {
    private static final long BEAT_MILLIS = 200;

    private final Protocol<?> protocol;
    private final ProgressBar progress;
    private final Decided decided;
    private final Queue<String> news = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService beat = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "earshot-progress");
        thread.setDaemon(true);
        return thread;
    });

    VerifyProgress(Console console, Protocol<?> protocol, Decided decided) {
        decided.begin(protocol);
        this.protocol = protocol;
        this.progress = new ProgressBar(console, protocol.name(), 1);
        this.decided = decided;
    }

    /**
     * Does the work, which Ctrl-C cancels. Signs of progress begin only then, so that whoever sees one can interrupt.
     */
    <T> T during(Runnable cancel, Interruption.Work<T> work) throws InterruptedException {
        return Interruption.possible(cancel, () -> {
            beat.scheduleAtFixedRate(this::tell, BEAT_MILLIS, BEAT_MILLIS, TimeUnit.MILLISECONDS);
            return work.get();
        });
    }

    private void tell() {
        for (String line = news.poll(); line != null; line = news.poll()) {
            progress.say(line);
        }
        progress.still();
    }

    @Override
    public void at(int done, int total, String task) {
        progress.at(done, total, protocol.name() + ": " + task);
    }

    @Override
    public void decided(String claim, ObligationReport obligation) {
        decided.add(claim, obligation);
    }

    @Override
    public void allDecided(List<ObligationReport> obligations) {
        news.add(soFar(protocol.name(), obligations));
    }

    /** The verdicts come later, so the line avoids their words. */
    static String soFar(String protocol, List<ObligationReport> obligations) {
        List<ObligationReport> open =
                obligations.stream().filter(each -> !each.verdict().isGood()).toList();
        String count = Words.count(obligations.size(), "obligation");
        return "so far   " + protocol + ": "
                + (open.isEmpty()
                        ? "none of " + count + " is open; the cross-checks go on"
                        : open.size() + " of " + count + " open, first \""
                                + open.get(0).name() + "\" at " + open.get(0).where() + "; runs are looked for");
    }

    @Override
    public void refuted(String claim, Trace run) {
        Schedule schedule = run.schedule();
        news.add("REFUTED  " + protocol.name() + "." + claim + "   n=" + schedule.n() + ", "
                + Words.count(schedule.rounds().size(), "round") + "; the run comes with the report");
    }

    @Override
    public void close() {
        beat.shutdownNow();
        progress.close();
    }
}
