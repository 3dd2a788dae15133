package dev.earshot.log.net;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Runs the steps of one TLS handshake away from the event loop. All handshakes of a JVM share half its processors.
 *
 * <p>Those that have come furthest go first, and among equals the newest. In order of arrival, each of a crowd of
 * clients would get its turn just as it gives up, and a member would wait behind them all.
 */
public final class TlsHandshakeExecutor implements Executor {
    private static final ThreadPoolExecutor SHARED =
            threads(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    private static final AtomicLong BEGUN = new AtomicLong();

    private record Step(int rank, long handshake, Runnable work) implements Runnable {
        @Override
        public void run() {
            work.run();
        }
    }

    private final ThreadPoolExecutor threads;
    private final long number = BEGUN.incrementAndGet();
    private final AtomicInteger steps = new AtomicInteger();

    TlsHandshakeExecutor() {
        this(SHARED);
    }

    TlsHandshakeExecutor(ThreadPoolExecutor threads) {
        this.threads = threads;
    }

    /** Runs the steps of a handler that the caller puts into this channel. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public static Executor of(Channel channel) {
        TlsHandshakeExecutor handshake = new TlsHandshakeExecutor();
        channel.closeFuture().addListener(closed -> handshake.cancel());
        return handshake;
    }

    /** A pool for handshakes, whose threads end when they are idle. */
    static ThreadPoolExecutor threads(int count) {
        Comparator<Step> order = Comparator.comparingInt(Step::rank)
                .thenComparingLong(Step::handshake)
                .reversed();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.SECONDS,
                new PriorityBlockingQueue<>(count, Comparator.comparing(Step.class::cast, order)),
                new DefaultThreadFactory("earshot-tls", true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Makes the engine, which reads files, and puts it before the channel's handlers. Until then nothing is read. */
    @SuppressWarnings("FutureReturnValueIgnored")
    void secure(Channel channel, Supplier<SSLEngine> engines, Runnable then) {
        channel.config().setAutoRead(false);
        CompletableFuture.supplyAsync(() -> handler(engines.get()), this)
                .whenCompleteAsync(
                        (handler, failure) -> {
                            if (!channel.isOpen()) {
                                return;
                            }
                            if (failure != null) {
                                channel.pipeline().fireExceptionCaught(failure.getCause());
                                return;
                            }
                            channel.pipeline().addFirst(handler);
                            channel.config().setAutoRead(true);
                            then.run();
                        },
                        channel.eventLoop());
        channel.closeFuture().addListener(closed -> cancel());
    }

    private SslHandler handler(SSLEngine engine) {
        SslHandler handler = new SslHandler(engine, this);
        handler.setHandshakeTimeoutMillis(0);
        handler.setCloseNotifyFlushTimeoutMillis(1);
        try {
            // the end that dials makes its key pair here, and not in a delegated task
            if (engine.getUseClientMode()) {
                engine.beginHandshake();
            }
        } catch (SSLException e) {
            throw new CompletionException(e);
        }
        return handler;
    }

    @Override
    public void execute(Runnable work) {
        threads.execute(new Step(steps.getAndIncrement(), number, work));
    }

    /** Drops the step that waits, so the queue is no longer than the number of open connections. */
    void cancel() {
        threads.getQueue().removeIf(step -> ((Step) step).handshake() == number);
    }
}
