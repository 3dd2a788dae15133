package dev.earshot.log.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;

/** The file descriptors that accepted connections may take. The rest is for the store, which stops if it gets none. */
public final class FileDescriptorBudget {
    /** Shared by all hosts and ports of this JVM. */
    public static final FileDescriptorBudget OF_PROCESS = new FileDescriptorBudget(
            ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                            && unix.getMaxFileDescriptorCount() > 0
                    ? unix.getMaxFileDescriptorCount() - unix.getOpenFileDescriptorCount()
                    : Integer.MAX_VALUE);

    /** Each leaves some descriptors to those after it, so that operators and members can always connect. */
    public enum Use {
        OTHER_PORT(4),
        CLIENT(6),
        MEMBER(8);

        /** It leaves one in so many. */
        private final int leaves;

        Use(int leaves) {
            this.leaves = leaves;
        }
    }

    private final long free;
    private final AtomicLong taken = new AtomicLong();

    FileDescriptorBudget(long free) {
        this.free = free;
    }

    /** Counts the channel until it is closed, and says whether it may stay. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public boolean take(Channel channel, Use use) {
        taken.incrementAndGet();
        channel.closeFuture().addListener(closed -> taken.decrementAndGet());
        return allows(use);
    }

    boolean allows(Use use) {
        return taken.get() <= free - free / use.leaves;
    }
}
