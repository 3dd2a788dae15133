package dev.earshot.benchmarks.log;

import java.util.concurrent.CompletableFuture;

/**
 * The members of one system in this JVM, which run until it ends. The constructor takes a {@link ClusterSetup}, a list with a
 * {@link ChecksumStateMachine} for each member, and an empty directory. It returns when there is a leader.
 */
public interface BenchmarkCluster {
    /** Hands the command to the leader; completes when the leader has applied it. */
    CompletableFuture<?> append(byte[] command);
}
