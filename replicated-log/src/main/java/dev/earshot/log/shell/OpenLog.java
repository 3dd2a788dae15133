package dev.earshot.log.shell;

import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.replica.Replica;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A log that is open at a host.
 *
 * @param queries answers those of remote clients
 * @param stopped completes when it is closed, or exceptionally after a failure
 */
public record OpenLog(String name, Replica replica, UnaryOperator<byte[]> queries, CompletableFuture<Void> stopped) {
    ReplicaStatus position() {
        return replica.position();
    }
}
