package dev.earshot.log.shell;

import org.jspecify.annotations.Nullable;

/** Work for a {@link HostEventLoop}. It is its own future and its own node in the inbox, so a request is one object. */
public abstract class LoopTask<T extends @Nullable Object> extends LoopFuture<T> {
    @Nullable
    LoopTask<?> next;

    /** Runs once, and does not throw: on the loop, or on the poster's thread if the loop has ended. */
    protected abstract void run();
}
