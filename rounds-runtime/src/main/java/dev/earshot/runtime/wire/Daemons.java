package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import java.util.concurrent.ThreadFactory;

/**
 * Threads that keep no JVM alive.
 *
 * @hidden
 */
@Internal
public final class Daemons {
    private Daemons() {}

    /** Makes such threads with this name. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Starts one. */
    public static Thread start(String name, Runnable task) {
        Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }
}
