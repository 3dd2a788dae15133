package dev.earshot.runtime.member;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.progress.LatenessReport;
import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.runtime.recovery.Recovery;
import dev.earshot.runtime.sideline.Sidelining;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sends and takes the messages of the rule {@code sideline} for one machine. All machines of a member share its
 * {@link Sidelining}. A machine without the rule has none of these.
 */
@NullMarked
final class MemberSidelining {
    private final ProcessContext<?> context;
    private final MemberOutbox outbox;

    /** When the last flush began, on the clock of the process. */
    private long flushedAt;

    MemberSidelining(ProcessContext<?> context, MemberOutbox outbox) {
        this.context = context;
        this.outbox = outbox;
    }

    /** An instance begins. A peer whose report has waited too long for a batch gets one. */
    void starting(long number, PidSet silent, boolean isCutOff, long clock, long now) {
        for (Pid peer : context.sidelining().starting(silent, isCutOff, clock)) {
            outbox.post(peer.index(), Batch.REPORT, number, 0, null, now);
        }
    }

    /** Tells the result to the members that have a bad link to the coordinator, and would wait for it or time out. */
    void decided(long number, Object result, long now) {
        for (Pid peer : context.sidelining().relayedTo()) {
            if (context.tells()) {
                outbox.post(peer.index(), Batch.TOLD, number, 0, result, now);
            }
        }
    }

    /** The machine begins to flush, and so to sync. */
    void flushing(long clock) {
        flushedAt = clock;
    }

    /** The report of a batch that leaves now: that of flow control, and that on late members. */
    @Nullable
    PaceReport reportFor(int peer, Batch batch, Recovery<?> recovery, long clock) {
        PaceReport report = batch.isOnlyReport() ? null : recovery.reportFor(peer, clock);
        LatenessReport lateness = context.sidelining().reportFor(peer, flushedAt);
        return lateness == null
                ? report
                : Objects.requireNonNullElse(report, PaceReport.EMPTY).with(lateness);
    }

    /** A batch has come from a peer. */
    void heard(int from) {
        context.sidelining().heard(from);
    }

    /** The machine handles the report of a peer. */
    void received(int from, PaceReport report, long clock) {
        if (report.lateness() != null) {
            context.sidelining().received(from, report.lateness(), clock);
        }
    }

    /** Whether a process that has decided runs no further rounds for this peer, and tells it the result if it needs them. */
    boolean onlyTells(int peer) {
        return context.sidelining().sidelined().contains(peer) && context.tells();
    }
}
