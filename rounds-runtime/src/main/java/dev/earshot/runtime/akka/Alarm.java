package dev.earshot.runtime.akka;

import dev.earshot.runtime.wire.Daemons;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the processes of one group when it is time, late by no more than the system takes to wake a thread, a tenth of a
 * millisecond or so. Akka's own timer ticks every millisecond at best and comes one to two ticks late, which is as long as a
 * round may last. It sleeps while nothing is due.
 */
final class Alarm implements AutoCloseable {
    private final ScheduledThreadPoolExecutor clock;

    Alarm() {
        clock = new ScheduledThreadPoolExecutor(
                1, Daemons.named("earshot-alarm"), new ThreadPoolExecutor.DiscardPolicy());
        clock.setRemoveOnCancelPolicy(true);
    }

    /**
     * Does something at this time of {@link System#nanoTime}; not at all after this is closed.
     *
     * @return with which it can be cancelled; what has been done by then is not taken back
     */
    Future<?> at(long nanoTime, Runnable what) {
        return clock.schedule(what, nanoTime - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** Does something after so long; not at all after this is closed. */
    Future<?> after(Duration time, Runnable what) {
        return clock.schedule(what, TimeUnit.NANOSECONDS.convert(time), TimeUnit.NANOSECONDS);
    }

    /** How many are to be woken. */
    int queued() {
        return clock.getQueue().size();
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
