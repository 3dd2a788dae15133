package dev.earshot.cli.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogAdmin;
import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.StateMachine;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.JournalReport;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The folders in which Earshot stores a user's data. Each belongs to a group of one, so no peer can make up for a loss. */
enum StoredFolder {
    /** With enough bytes of results for an archive, which a second start brings to the disk. */
    MEMBER("journal/p0", 400, "journal", "results") {
        @Override
        void write(Path home) throws IOException {
            Loopback.write(home, 1, "");
            int written = 0;
            for (int last : List.of(count - 40, count - 20, count - 10, count)) {
                try (Member<String, String> member = start(home, written == 0)) {
                    for (; written < last; written++) {
                        member.propose(written + 1, item(written))
                                .toCompletableFuture()
                                .join();
                    }
                }
            }
        }

        @Override
        List<String> read(Path home) {
            try (Member<String, String> member = start(home, false)) {
                try {
                    return IntStream.rangeClosed(1, count)
                            .mapToObj(i ->
                                    member.read(i).toCompletableFuture().join().orElse("none"))
                            .toList();
                } catch (CompletionException e) {
                    // a member that cannot read its files stops, and that says why
                    member.stopped().toCompletableFuture().join();
                    throw e;
                }
            }
        }

        @Override
        boolean isCalledSound(Path home) {
            Path journal = in(home).resolve("journal");
            return JournalReport.of(journal, any -> Optional.empty(), 0).verdict() == JournalReport.Verdict.SOUND;
        }
    },

    /** With a snapshot, and entries after it in the segments of two starts. */
    LOG("log/p0", 30, "meta", "segment-", "snapshot-") {
        @Override
        void write(Path home) {
            try (LocalGroup group = hosts(home).firstStart(true).local(1)) {
                ReplicatedLog<Lines> log = open(group);
                append(log, 0, 20);
                LogAdmin.backup(log, home.resolve("first backup"));
                append(log, 20, 25);
            }
            try (LocalGroup group = hosts(home).local(1)) {
                append(open(group), 25, count);
            }
        }

        @Override
        List<String> read(Path home) {
            try (LocalGroup group = hosts(home).local(1)) {
                confirmCopy(home);
                return open(group)
                        .read(Read.LINEARIZABLE, machine -> List.copyOf(machine.lines))
                        .join()
                        .value();
            }
        }

        @Override
        boolean isCalledSound(Path home) {
            return isSound(in(home));
        }
    },

    BACKUP("backups", 30, "backup") {
        @Override
        void write(Path home) throws IOException {
            Loopback.write(home, 1, "");
            try (LocalGroup group = LocalGroup.of(1)) {
                ReplicatedLog<Lines> log = open(group);
                append(log, 0, count);
                LogAdmin.backup(log, Files.createDirectories(in(home)).resolve("backup"));
            }
        }

        @Override
        List<String> read(Path home) {
            String address = "127.0.0.1:" + config(home).members().get(0).port();
            LogAdmin.of(LogHost.builder().directory(LOG.in(home)), Map.of("p0", address))
                    .restore(in(home).resolve("backup"));
            return LOG.read(home);
        }

        @Override
        boolean isCalledSound(Path home) {
            return isSound(in(home).resolve("backup"));
        }
    };

    private static final int ITEM_BYTES = 8000;

    private final String path;

    /** How many results or commands it holds. */
    final int count;

    private final String expectedFiles;

    StoredFolder(String path, int count, String... expectedFiles) {
        this.path = path;
        this.count = count;
        this.expectedFiles = String.join(" ", expectedFiles);
    }

    /** Makes the folder, and what else its program needs, within an empty one. */
    abstract void write(Path home) throws IOException;

    /** Starts the program, and asks it for all data. */
    abstract List<String> read(Path home);

    /** The answer of {@code earshot journal} or {@code earshot log check}. */
    abstract boolean isCalledSound(Path home);

    Path in(Path home) {
        return home.resolve(path);
    }

    /** The beginnings of names that {@link #write} is meant to leave, among others. */
    List<String> expectedFiles() {
        return List.of(expectedFiles.split(" "));
    }

    List<String> data() {
        return IntStream.range(0, count).mapToObj(StoredFolder::item).toList();
    }

    /** A trial runs on a copy, and its program waits until the operator calls that the latest. */
    void confirmCopy(Path home) {
        try {
            Files.write(in(home).resolve(".moved"), new byte[0]);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String item(int index) {
        return index + "x".repeat(ITEM_BYTES);
    }

    private static GroupConfig config(Path home) {
        return GroupConfig.read(home.resolve("group.conf"));
    }

    private static Member<String, String> start(Path home, boolean isFirst) {
        Member<String, String> member = Member.of(LastVoting<String>::new)
                .values(String.class)
                .carrier(new NoPeers())
                .notices(line -> {})
                .firstStart(isFirst)
                .join(config(home), "p0");
        MEMBER.confirmCopy(home);
        while (!member.stopped().toCompletableFuture().isDone() && !isReady(member)) {
            assertThat(Thread.currentThread().isInterrupted())
                    .as("gave up on a member that waits")
                    .isFalse();
            LockSupport.parkNanos(1_000_000);
        }
        return member;
    }

    private static boolean isReady(Member<?, ?> member) {
        return member.status()
                .handle((status, failure) -> failure == null && status.isReady())
                .toCompletableFuture()
                .join();
    }

    private static LogHost.Builder hosts(Path home) {
        return LogHost.builder()
                .directory(home.resolve("log"))
                .patience(Duration.ofMinutes(2))
                .notices(line -> {});
    }

    private static ReplicatedLog<Lines> open(LocalGroup group) {
        return group.open("lines", Lines::new).get(0);
    }

    private static void append(ReplicatedLog<Lines> log, int first, int end) {
        IntStream.range(first, end)
                .forEach(i -> log.append(item(i).getBytes(UTF_8)).join());
    }

    private static boolean isSound(Path path) {
        try {
            return LogAdmin.check(path).isSound();
        } catch (RefusedException e) {
            return false;
        }
    }

    private static final class NoPeers implements Carrier {
        @Override
        public void open(Consumer<byte[]> arrived, Consumer<RuntimeException> failed) {}

        @Override
        public void send(int to, byte[] frame) {}

        @Override
        public void close() {}
    }

    private static final class Lines implements StateMachine {
        final List<String> lines = new ArrayList<>();

        @Override
        public byte[] apply(byte[] command) {
            lines.add(new String(command, UTF_8));
            return new byte[0];
        }

        @Override
        public Snapshot snapshot() {
            byte[] captured = String.join("\n", lines).getBytes(UTF_8);
            return out -> out.write(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            lines.clear();
            new String(in.readAllBytes(), UTF_8).lines().forEach(lines::add);
        }
    }
}
