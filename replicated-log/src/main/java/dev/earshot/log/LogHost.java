package dev.earshot.log;

import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One member of any number of logs. */
public final class LogHost implements AutoCloseable {
    public static Builder builder() {
        throw new UnsupportedOperationException();
    }

    public String name() {
        throw new UnsupportedOperationException();
    }

    public String address() {
        throw new UnsupportedOperationException();
    }

    public <S extends StateMachine> ReplicatedLog<S> open(String log, S machine) {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Void> stopped() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }
    /** The settings of a host. */
    public static final class Builder {
        public Builder timeout(Duration timeout) {
            throw new UnsupportedOperationException();
        }

        public Builder patience(Duration patience) {
            throw new UnsupportedOperationException();
        }

        public Builder clockDrift(double drift) {
            throw new UnsupportedOperationException();
        }

        public Builder snapshotBytes(long bytes) {
            throw new UnsupportedOperationException();
        }

        public Builder pendingBytes(long bytes) {
            throw new UnsupportedOperationException();
        }

        public <P extends RoundProcess<?, ?>> Builder protocol(Supplier<P> algorithm) {
            throw new UnsupportedOperationException();
        }

        public Builder protocol(Protocol<?> protocol) {
            throw new UnsupportedOperationException();
        }

        public Builder directory(Path directory) {
            throw new UnsupportedOperationException();
        }

        public Builder inMemory() {
            throw new UnsupportedOperationException();
        }

        public Builder meters(MeterRegistry registry) {
            throw new UnsupportedOperationException();
        }

        public Builder notices(Consumer<String> notices) {
            throw new UnsupportedOperationException();
        }

        public Builder tls(String group, KeyFiles files) {
            throw new UnsupportedOperationException();
        }

        public Builder insecure() {
            throw new UnsupportedOperationException();
        }

        public LogHost join(GroupConfig group, String name) {
            throw new UnsupportedOperationException();
        }

        public LogHost join(Map<String, String> addresses, String name) {
            throw new UnsupportedOperationException();
        }

        public LocalGroup local(int n) {
            throw new UnsupportedOperationException();
        }
    }
}
