package dev.earshot.log.shell;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SelectStrategy;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.IntSupplier;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread of one host, or of all hosts of a local group, with its inbox, its timer and a thread for slow work. A
 * turn takes all that is in the inbox and then steps the hosts, so batches form under load and nothing waits when idle.
 */
@SuppressWarnings({"FutureReturnValueIgnored", "ReferenceEquality"})
public final class HostEventLoop {
    /** After so many steps of each host, other tasks of the thread get their turn. */
    private static final int LOCAL_STEPS = 64;

    /** After so many turns, sockets and timers get theirs. Netty alone would run tasks for up to a second. */
    static final int TURNS_IN_A_ROW = 32;

    private static final long NEVER = Long.MAX_VALUE;

    /** The syncs of its hosts that other threads are doing. */
    final AtomicInteger syncsElsewhere = new AtomicInteger();

    private final LoopTask<?> ended = new Call<>(() -> true);
    /** A lock-free stack, newest first. Whoever finds it empty wakes the loop. */
    private final AtomicReference<@Nullable LoopTask<?>> inbox = new AtomicReference<>();

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<HostRunner> shells = new ArrayList<>();
    private final AdaptiveSpin spin = new AdaptiveSpin();
    private final Runnable turn = this::turn;
    private final long origin = System.nanoTime();
    private final EventLoopGroup group;
    private final EventLoop events;
    private final ExecutorService background;
    private final int steps;
    private int ready;
    private int turnsSinceSelect;
    private boolean isAwake;
    private boolean isDraining;
    private @Nullable Future<?> timer;
    private long alarm = NEVER;

    /** A loop whose threads start when they are needed. Only one with sockets can serve channels. */
    public HostEventLoop(String name, boolean hasSockets) {
        ThreadFactory own = work -> started(new LoopThread(work, "earshot-log-" + name));
        group = hasSockets ? withSockets(own) : new DefaultEventLoop(own);
        events = group.next();
        background = worker(name + "-snapshots");
        steps = hasSockets ? 1 : LOCAL_STEPS;
    }

    // its successor is not in Netty 4.1, to which the frameworks of some users hold them
    @SuppressWarnings("deprecation")
    private EventLoopGroup withSockets(ThreadFactory own) {
        return new NioEventLoopGroup(1, own, SelectorProvider.provider(), () -> this::select);
    }

    /** A further thread, which starts with its first task. The caller shuts it down, and {@link #awaitEnd} waits for it. */
    ExecutorService worker(String name) {
        return Executors.newSingleThreadExecutor(work -> started(new Thread(work, "earshot-log-" + name)));
    }

    /** Netty's choice between looking at the sockets and sleeping on them. */
    private int select(IntSupplier readyNow, boolean hasTasks) throws Exception {
        boolean owesTurn = turnsSinceSelect > TURNS_IN_A_ROW;
        turnsSinceSelect = 0;
        if (owesTurn) {
            schedule();
        }
        if (hasTasks || owesTurn) {
            return readyNow.get();
        }
        return spin.until(() -> (ready = poll(readyNow)) > 0 || hasJobs()) ? ready : SelectStrategy.SELECT;
    }

    private static int poll(IntSupplier readyNow) {
        try {
            return readyNow.get();
        } catch (Exception e) {
            // Netty meets the failure again when it sleeps, and deals with it
            return 0;
        }
    }

    private Thread started(Thread thread) {
        thread.setDaemon(false);
        threads.add(thread);
        return thread;
    }

    /** Whether this is the thread of any loop. None may wait, as its hosts would fall silent. */
    public static boolean isAnyLoop() {
        return Thread.currentThread() instanceof LoopThread;
    }

    /** Throws on the thread of any loop. */
    public static void refuseToWait() {
        if (isAnyLoop()) {
            throw new IllegalStateException("this call would wait on the log's own thread, which runs callbacks and the"
                    + " state machine; chain with thenCompose, or move to another thread with thenApplyAsync");
        }
    }

    /** Whether it serves one host and its sockets, and not a local group. */
    boolean hasSockets() {
        return !(group instanceof DefaultEventLoop);
    }

    /** Whether a job waits for the loop. */
    private boolean hasJobs() {
        return inbox.get() != null;
    }

    public EventLoop events() {
        return events;
    }

    /** Hands over a job, from any thread. Jobs run in the order of these calls. */
    public void post(LoopTask<?> job) {
        LoopTask<?> newest;
        do {
            newest = inbox.get();
            if (newest == ended) {
                job.run();
                return;
            }
            job.next = newest;
        } while (!inbox.compareAndSet(newest, job));
        if (newest == null && events.inEventLoop()) {
            wake();
        } else if (newest == null) {
            schedule();
        }
    }

    /** Whether the caller is on the loop, and would overtake no job by acting at once. */
    public boolean isNext() {
        return events.inEventLoop() && !isDraining && inbox.get() == null;
    }

    /** Posts work, and returns the future of its result. */
    public <T> LoopTask<T> ask(Supplier<T> work) {
        LoopTask<T> job = new Call<>(work);
        post(job);
        return job;
    }

    /** Posts work that does not throw. */
    public LoopTask<Boolean> execute(Runnable work) {
        return ask(() -> {
            work.run();
            return true;
        });
    }

    /** Does work on the loop, waits for it, and throws what it threw. */
    public <T> T call(Supplier<T> work) {
        if (events.inEventLoop()) {
            return work.get();
        }
        refuseToWait();
        try {
            return ask(work).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Ends the threads, from any thread. All hosts have stopped. */
    public void end() {
        execute(() -> {
            if (inbox.get() != ended) {
                background.shutdown();
                group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
                drain(inbox.getAndSet(ended));
            }
        });
    }

    /** Waits until the threads have ended. An interrupt ends the wait and stays set. */
    public void awaitEnd() {
        try {
            // by index: the loop may start others meanwhile
            for (int i = 0; i < threads.size(); i++) {
                threads.get(i).join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    long now() {
        return System.nanoTime() - origin;
    }

    void background(Runnable work) {
        background.execute(work);
    }

    void add(HostRunner shell) {
        shells.add(shell);
    }

    void remove(HostRunner shell) {
        shells.remove(shell);
    }

    /** On the loop: sees to it that a turn follows, after the sockets that are ready. */
    void wake() {
        if (!isAwake) {
            isAwake = true;
            schedule();
        }
    }

    private void schedule() {
        try {
            events.execute(turn);
        } catch (RejectedExecutionException e) {
            // the loop has ended, and took the inbox along
        }
    }

    private void turn() {
        isAwake = true;
        if (hasSockets() && ++turnsSinceSelect > TURNS_IN_A_ROW) {
            return;
        }
        boolean isBusy = true;
        for (int step = 0; step < steps && isBusy; step++) {
            LoopTask<?> newest = inbox.get();
            if (newest == ended) {
                return;
            }
            if (newest != null) {
                drain(inbox.getAndSet(null));
            }
            for (int i = 0; i < shells.size(); i++) {
                shells.get(i).step();
            }
            isBusy = inbox.get() != null;
            for (int i = 0; i < shells.size(); i++) {
                isBusy |= shells.get(i).needsStep();
            }
        }
        long now = now();
        long deadline = NEVER;
        for (int i = 0; i < shells.size(); i++) {
            deadline = Math.min(deadline, shells.get(i).deadline(now));
        }
        isAwake = false;
        if (isBusy || deadline <= now) {
            wake();
        } else if (deadline < alarm) {
            arm(deadline, now);
        }
        if (!isAwake && !hasSockets()) {
            spin.until(this::hasJobs);
        }
    }

    private void drain(@Nullable LoopTask<?> newest) {
        LoopTask<?> oldest = null;
        while (newest != null) {
            LoopTask<?> older = newest.next;
            newest.next = oldest;
            oldest = newest;
            newest = older;
        }
        isDraining = true;
        while (oldest != null) {
            LoopTask<?> job = oldest;
            oldest = job.next;
            job.next = null;
            job.run();
        }
        isDraining = false;
    }

    /** A deadline that moves later leaves the timer alone, which then rings once in vain. */
    private void arm(long deadline, long now) {
        if (timer != null) {
            timer.cancel(false);
        }
        alarm = deadline;
        timer = events.schedule(this::ring, deadline - now, TimeUnit.NANOSECONDS);
    }

    private void ring() {
        timer = null;
        alarm = NEVER;
        wake();
    }

    private static final class LoopThread extends FastThreadLocalThread {
        LoopThread(Runnable work, String name) {
            super(work, name);
        }
    }

    private static final class Call<T> extends LoopTask<T> {
        private final Supplier<T> work;

        Call(Supplier<T> work) {
            this.work = work;
        }

        @Override
        protected void run() {
            try {
                complete(work.get());
            } catch (Throwable e) {
                completeExceptionally(e);
            }
        }
    }
}
