package dev.earshot.runtime.recovery.window;

import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.runtime.recovery.PacedInstance;
import dev.earshot.runtime.recovery.PacedMember;
import dev.earshot.runtime.recovery.Recovery;
import dev.earshot.specs.RoundProcess;
import org.jspecify.annotations.Nullable;

/** Connects the {@link RetryWindow} and its reports to a member. */
public final class WindowRecovery<P extends RoundProcess<?, ?>> implements Recovery<P> {
    private final PacedMember<P> member;
    private final PaceReports reports;
    private final RetryWindow<P> window;

    public WindowRecovery(int n, PacedMember<P> member) {
        RoundTrips roundTrips = new RoundTrips(n);
        this.member = member;
        this.reports = new PaceReports(roundTrips);
        this.window = new RetryWindow<>(member, new WindowSize(roundTrips), reports);
    }

    @Override
    public void starting(PacedInstance<P> it) {
        WindowTimer.addTo(it);
        if (window.isFull()) {
            it.machine.startDormant();
        } else {
            reports.begun(it.number);
        }
    }

    @Override
    public void resuming(PacedInstance<P> it) {
        WindowTimer.addTo(it);
    }

    @Override
    public void restarted() {
        window.expectBacklog();
    }

    @Override
    public void decided(PacedInstance<P> it) {
        window.noteResult(it);
    }

    @Override
    public void update(PacedInstance<P> it) {
        if (window.isBounded()) {
            window.update(it);
        }
    }

    @Override
    public void remove(PacedInstance<P> it) {
        window.remove(it);
    }

    @Override
    public void schedule() {
        window.assignPlaces();
    }

    @Override
    public boolean timerRanOut(PacedInstance<P> it) {
        if (it.result != null) {
            boolean isHandled = window.stopsWaiting(it) || window.sparesQueues(it);
            if (isHandled) {
                member.afterEvent(it);
            }
            return !isHandled;
        }
        if (window.putsOffTimeout(it)) {
            return false;
        }
        window.timerRanOut(it);
        if (!it.machine.isRunning()) {
            // it has lost and regained its place, and ended in that
            return false;
        }
        long wait = window.expectedWait(it);
        WindowTimer.of(it).expect(wait);
        if (wait > 0) {
            // the policy no longer learns of longer waits
            it.machine.timer().reportOverride();
        }
        return true;
    }

    @Override
    public @Nullable PaceReport reportFor(int peer, long clock) {
        return reports.toSend(peer, clock);
    }

    @Override
    public void received(int peer, PaceReport report) {
        reports.received(peer, report, member.clock());
    }

    /** The timers of another member run. So this one takes part, also without a place. */
    @Override
    public void begunElsewhere(PacedInstance<P> it) {
        if (it.machine.isDormant()) {
            reports.begun(it.number);
            member.of(it).rouse(member.clock());
            member.afterEvent(it);
        }
    }

    @Override
    public boolean isFarBehind(int peer) {
        return window.lagOf(peer) != WindowSize.Lag.NONE;
    }

    @Override
    public boolean isBuried(int peer) {
        return window.lagOf(peer) == WindowSize.Lag.BURIED;
    }

    @Override
    public void clear() {
        window.clear();
    }
}
