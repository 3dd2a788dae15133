package dev.earshot.log;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One log at one member. */
public final class ReplicatedLog<S extends StateMachine> implements AutoCloseable {
    public static final int MAX_COMMAND_BYTES = 1 << 20;

    public String name() {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Result<byte[]>> append(byte[] command) {
        throw new UnsupportedOperationException();
    }

    public <T extends @Nullable Object> CompletableFuture<Result<T>> read(
            Read guarantee, Function<? super S, T> query) {
        throw new UnsupportedOperationException();
    }

    public LogStatus status() {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Void> addVoter(String name, String address) {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Void> addLearner(String name, String address) {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Void> remove(String name) {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Void> handOver(String name) {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Void> stopped() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }
}
