package dev.earshot.log;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.net.ConnectionSettings;
import dev.earshot.log.net.HostPort;
import dev.earshot.log.net.NoticeThrottle;
import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.shell.FrameTransport;
import dev.earshot.log.shell.HostEventLoop;
import dev.earshot.log.shell.HostRunner;
import dev.earshot.log.shell.HostSetup;
import dev.earshot.log.shell.TcpTransport;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.text.DurationText;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One member of any number of logs, which share its thread, its connections and its syncs. Thread-safe.
 *
 * <pre>{@code
 * LogHost host = LogHost.builder().firstStart(true).join(GroupConfig.read(file), "p0");
 * ReplicatedLog<Counter> log = host.open("counter", new Counter());
 * }</pre>
 */
public final class LogHost implements AutoCloseable {
    final HostRunner shell;
    private final String address;
    private final boolean ownsLoop;

    LogHost(HostRunner shell, String address, boolean ownsLoop) {
        this.shell = shell;
        this.address = address;
        this.ownsLoop = ownsLoop;
    }

    /** The default settings. */
    public static Builder builder() {
        return new Builder();
    }

    /** The member's name. */
    public String name() {
        return shell.name();
    }

    /** Where the others reach it, as {@link ReplicatedLog#addVoter} takes it. */
    public String address() {
        return address;
    }

    /**
     * Opens a log, and restores the machine from what this host has stored of it. A new log is founded once all members
     * that the host was started with have opened it, and each has another log or its
     * {@linkplain Builder#firstStart first start}. If they have it already, this member joins them. Requests wait.
     *
     * @param log 1 to 255 ASCII letters, digits and the signs {@code _ . : / -}
     * @param machine in its initial state; from here on, only the log may call it
     * @throws RefusedException if this host has opened it before, its files are beyond repair, or the host is closed
     */
    public <S extends StateMachine> ReplicatedLog<S> open(String log, S machine) {
        NameValidator.log(log);
        Objects.requireNonNull(machine, "the state machine is null");
        HostEventLoop.refuseToWait();
        return shell.loop().call(() -> new ReplicatedLog<>(shell, log, machine));
    }

    /** Completes when the host is closed. It fails with the reason if the host stops by itself, as when its disk fails. */
    public CompletableFuture<Void> stopped() {
        return shell.stopped().copy();
    }

    /**
     * Takes no further request, lets those that wait complete, and hands over the logs that it leads. That takes one
     * timeout at most. It returns when the files are closed and the threads have ended; in a callback, at once.
     */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored")
    public void close() {
        shell.loop().execute(shell::close);
        if (!HostEventLoop.isAnyLoop()) {
            awaitStop();
        }
    }

    void awaitStop() {
        shell.stopped().exceptionally(failure -> null).join();
        if (ownsLoop) {
            shell.loop().awaitEnd();
        }
    }

    /** The settings of a host. All members need the same protocol, timeout and clock drift. Not thread-safe. */
    public static final class Builder {
        private Duration timeout = Duration.ofSeconds(1);
        private Duration patience = Duration.ofSeconds(30);
        private double drift = 0.01;
        private long snapshotBytes = 64 << 20;
        private long pendingBytes = Math.min(64 << 20, HostSettings.shareOfHeap());

        @Nullable
        SlotProtocol protocol;

        @Nullable
        Path directory;

        /** Whether Earshot's own tool has made the folders. */
        boolean isOwnStorage;

        private boolean isFirstStart;
        private boolean isInMemory;
        private @Nullable MeterRegistry registry;
        private @Nullable Consumer<String> notices;
        private String group = "log";
        private @Nullable KeyFiles keys;
        private @Nullable String bind;
        private boolean isInsecure;

        @Nullable
        Function<String, SlotObserver> observers;

        private Builder() {}

        /** After this much silence a member is suspected, and replaced if it leads: 10 ms to 1 hour, by default 1 s. */
        public Builder timeout(Duration timeout) {
            this.timeout = within("timeout", timeout, Duration.ofHours(1), "1 hour");
            return this;
        }

        /** Requests fail when their log has made no progress for so long: 10 ms to 365 days, by default 30 s. */
        public Builder patience(Duration patience) {
            this.patience = within("patience", patience, Duration.ofDays(365), "365 days");
            return this;
        }

        private static Duration within(String setting, Duration value, Duration most, String mostInWords) {
            Objects.requireNonNull(value, setting);
            boolean fits = value.compareTo(Duration.ofMillis(10)) >= 0 && value.compareTo(most) <= 0;
            require(fits, setting, DurationText.of(value), "from 10 ms to " + mostInWords);
            return value;
        }

        private static void require(boolean holds, String setting, Object value, String range) {
            if (!holds) {
                throw new IllegalArgumentException(setting + " is " + value + "; it must be " + range);
            }
        }

        /** How much faster one member's clock may run than another's: 0 to 0.5, by default 0.01. Only leases rest on it. */
        public Builder clockDrift(double drift) {
            require(drift >= 0 && drift <= 0.5, "clockDrift", drift, "from 0 to 0.5");
            this.drift = drift;
            return this;
        }

        /** A log takes a snapshot after so many bytes of commands, or the size of its last if more: by default 64 MiB. */
        public Builder snapshotBytes(long bytes) {
            require(bytes > 0, "snapshotBytes", bytes, "positive");
            snapshotBytes = bytes;
            return this;
        }

        /**
         * The bytes of requests that may wait in all logs of the host: by default 64 MiB. Each counts 128 bytes more
         * than its command. One request is always admitted.
         */
        public Builder pendingBytes(long bytes) {
            require(bytes > 0, "pendingBytes", bytes, "positive");
            pendingBytes = bytes;
            return this;
        }

        /** As {@link #protocol(Protocol)}, for a constructor such as {@code LastVoting::new}. */
        public <P extends RoundProcess<?, ?>> Builder protocol(Supplier<P> algorithm) {
            return protocol(Protocol.of(Objects.requireNonNull(algorithm, "algorithm")));
        }

        /**
         * Decides each slot by this consensus protocol. It is generic in its values, and claims agreement under all
         * heard-of sets and for all inputs. The log does not prove that claim: verify it.
         *
         * @throws dev.earshot.specs.ProtocolException if its declarations show that it is no such protocol
         */
        public Builder protocol(Protocol<?> protocol) {
            SlotProtocol slots = SlotProtocol.of(Objects.requireNonNull(protocol, "protocol"));
            slots.requireAnyInput();
            this.protocol = slots;
            return this;
        }

        /** The member's own folder, which is made if need be. A local group has a subfolder in it for each member. */
        public Builder directory(Path directory) {
            this.directory = Objects.requireNonNull(directory, "directory");
            isInMemory = false;
            return this;
        }

        /**
         * Whether this start founds the group. Each member needs it until its first log is founded, and it is refused
         * once the folder has a log. Without it, an empty folder counts as a lost one: the member only fetches logs from
         * the others. {@link #inMemory} and {@link #local} do not need it.
         *
         * @since 0.11.0
         */
        public Builder firstStart(boolean founds) {
            isFirstStart = founds;
            return this;
        }

        /** Stores nothing. A member that restarts has a new disk, and the log is lost when a majority is down at once. */
        public Builder inMemory() {
            directory = null;
            isInMemory = true;
            return this;
        }

        /** Registers metrics named {@code earshot.log.*} here, instead of serving them on a group file's metrics port. */
        public Builder meters(MeterRegistry registry) {
            this.registry = Objects.requireNonNull(registry, "registry");
            return this;
        }

        /** Takes the lines for the operator, on any thread. By default they go to SLF4J, as {@code dev.earshot.log}. */
        public Builder notices(Consumer<String> notices) {
            this.notices = Objects.requireNonNull(notices, "notices");
            return this;
        }

        /** Mutual TLS for {@link #join(Map, String)}. The certificate names its holder as {@code earshot://group/name}. */
        public Builder tls(String group, KeyFiles files) {
            require(group.matches("[a-z]([a-z0-9-]{0,61}[a-z0-9])?"), "the group", group, "a lower-case host name");
            this.group = group;
            keys = Objects.requireNonNull(files, "files");
            return this;
        }

        /** Where {@link #join(Map, String)} listens, such as {@code 0.0.0.0}: by default the host of its own address. */
        public Builder bind(String host) {
            require(!Objects.requireNonNull(host, "host").isBlank(), "bind", "blank", "a name or an IP address");
            bind = host;
            return this;
        }

        /** Allows addresses other than loopback without TLS. Whoever reaches the port can then vote and append. */
        public Builder insecure() {
            isInsecure = true;
            return this;
        }

        /**
         * Starts the member p0, p1, … of a group file, with the file's addresses, TLS and metrics port. Its folder is
         * {@code NAME-log} in the file's journal folder, unless {@link #directory} or {@link #inMemory} was called.
         *
         * @throws RefusedException if the name, an address, a certificate or the folder does not do
         */
        public LogHost join(GroupConfig group, String name) {
            Endpoint own = group.members().get(group.indexOf(name));
            if (keys != null) {
                throw new RefusedException("a group file has its own section tls; leave out tls(...)");
            }
            if (bind != null) {
                throw new RefusedException("a group file gives each member its own bind; leave out bind(...)");
            }
            SortedMap<String, String> founders = NameValidator.addresses(group);
            Optional<Path> folder = LogInternals.folder(group, name);
            return join(group.name(), founders, name, own, folder, lines -> group.tls(name, isInsecure, lines));
        }

        /**
         * Starts a member. It needs {@link #directory} or {@link #inMemory}.
         *
         * @param addresses {@code host:port} of each member by its name, this one's included; the name that sorts first
         *     leads a new log. A name has up to 63 lower-case letters and digits, with hyphens or dots between them.
         * @throws RefusedException if the name, an address, a certificate or the folder does not do
         */
        public LogHost join(Map<String, String> addresses, String name) {
            SortedMap<String, String> founders = checked(addresses);
            String address = founders.get(NameValidator.member(name));
            if (address == null) {
                throw new RefusedException("there is no address of '" + name + "', only of " + founders.keySet());
            }
            HostPort own = HostPort.parse(address);
            Endpoint endpoint = new Endpoint(own.host(), bind == null ? own.host() : bind, own.port(), 0, 0);
            return join(
                    group,
                    founders,
                    name,
                    endpoint,
                    Optional.empty(),
                    lines -> Optional.ofNullable(keys).map(files -> new Tls(files, group, name, lines)));
        }

        @SuppressWarnings("FutureReturnValueIgnored")
        private LogHost join(
                String group,
                SortedMap<String, String> founders,
                String name,
                Endpoint own,
                Optional<Path> usualFolder,
                Function<NoticeThrottle, Optional<Tls>> tls) {
            HostEventLoop.refuseToWait();
            Path folder = directory != null || isInMemory ? directory : usualFolder.orElse(null);
            if (folder == null && !isInMemory) {
                throw new RefusedException(
                        name + " has no folder for its logs; give the builder directory(...), or call inMemory() if the"
                                + " logs may be lost");
            }
            HostSetup setup = setup(founders.size());
            String address = Objects.requireNonNull(founders.get(name));
            NoticeThrottle lines = new NoticeThrottle(line -> setup.notice(name, line));
            ConnectionSettings self =
                    new ConnectionSettings(group, name, address, tls.apply(lines), timeout.toNanos(), lines);
            FrameTransport transport = new TcpTransport(self, own, founders, setup.protocol(), isInsecure);
            Meters meters;
            try {
                meters = registry == null && own.metricsPort() != 0
                        ? Meters.served(new InetSocketAddress(own.bind(), own.metricsPort()))
                        : registry == null ? null : Meters.in(registry);
            } catch (IOException e) {
                transport.close();
                throw own.unbound(own.metricsPort(), e);
            }
            HostEventLoop loop = new HostEventLoop(name, true);
            try {
                HostRunner shell = HostRunner.start(
                        name,
                        founders,
                        setup,
                        loop,
                        transport,
                        folder,
                        Founding.of(isFirstStart, isOwnStorage),
                        meters);
                shell.stopped().whenComplete((closed, failure) -> loop.end());
                return new LogHost(shell, address, true);
            } catch (RuntimeException e) {
                loop.end();
                loop.awaitEnd();
                throw e;
            }
        }

        /** Starts the members p0, p1, … in this JVM, in memory unless {@link #directory} was called. */
        public LocalGroup local(int n) {
            HostEventLoop.refuseToWait();
            return new LocalGroup(n, setup(n), directory, Founding.of(isFirstStart, true), registry);
        }

        static SortedMap<String, String> checked(Map<String, String> addresses) {
            SortedMap<String, String> founders = new TreeMap<>();
            addresses.forEach((member, address) -> {
                String spelt = HostPort.parse(Objects.requireNonNull(address, "an address is null"))
                        .toString();
                require(!founders.containsValue(spelt), "the address of " + member, spelt, "its own");
                founders.put(NameValidator.member(member), spelt);
            });
            return founders;
        }

        HostSetup setup(int n) {
            require(n >= 1 && n <= LogLimits.MEMBERS, "the number of members", n, "from 1 to " + LogLimits.MEMBERS);
            SlotProtocol slots = protocol == null ? SlotProtocol.standard() : protocol;
            slots.refuses(n).ifPresent(constraint -> {
                throw new RefusedException(
                        slots.protocol().name() + " cannot run with " + n + " members: " + constraint);
            });
            HostSettings settings = new HostSettings(
                    timeout.toNanos(), patience.toNanos(), drift, snapshotBytes, HostSettings.shareOfHeap());
            HostSetup setup = new HostSetup(settings, slots, pendingBytes, notices, observers, LogException::stopped);
            setup.warnOfUnmutedLog();
            return setup;
        }
    }
}
