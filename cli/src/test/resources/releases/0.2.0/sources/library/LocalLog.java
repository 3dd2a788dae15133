package library;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogException;
import dev.earshot.log.LogHost;
import dev.earshot.log.LogStatus;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** A program on logs in one JVM, which it keeps in a folder. It returns a line for each result. */
public final class LocalLog implements Function<Path, List<String>> {
    private final List<String> lines = new ArrayList<>();

    @Override
    public List<String> apply(Path folder) {
        inMemory();
        withOwnProtocol(folder);
        return lines;
    }

    private static LogHost.Builder builder() {
        return LogHost.builder()
                .patience(Duration.ofMinutes(2))
                .clockDrift(0.02)
                .pendingBytes(4 << 20)
                .notices(line -> {});
    }

    private void inMemory() {
        try (LocalGroup group = builder().inMemory().local(3)) {
            List<ReplicatedLog<Ledger>> logs = group.open("ledger", Ledger::new);
            ReplicatedLog<Ledger> log = logs.get(1);
            CompletableFuture<Result<byte[]>> first = log.append(bytes("a"));
            Result<byte[]> second = log.append(bytes("b")).join();
            lines.add("appended " + text(first.join()) + " " + text(second) + " " + (first.join().index() < second.index()));
            for (Read read : List.of(Read.LINEARIZABLE, Read.LEASE, Read.STALE)) {
                lines.add(read + " " + logs.get(2).read(read, Ledger::text).join().value());
            }
            lines.add("time " + log.read(Read.LINEARIZABLE, Ledger::hasTime).join().value());
            lines.add("too large " + failure(log.append(new byte[ReplicatedLog.MAX_COMMAND_BYTES + 1])));

            LogHost added = group.add();
            ReplicatedLog<Ledger> learner = added.open("ledger", new Ledger());
            log.addLearner(added.name(), added.address()).join();
            lines.add("learner " + learner.read(Read.LINEARIZABLE, Ledger::text).join().value());
            LogStatus status = learner.status();
            lines.add("status " + status.log() + " " + status.member() + " " + status.isLeader() + " " + status.stopped());
            for (LogStatus.Member member : status.members()) {
                lines.add("member " + member.name() + " learns " + (member.role() == LogStatus.Role.LEARNER));
            }

            group.stop(3);
            lines.add("stopped " + group.size() + " " + failure(learner.append(bytes("x"))));
            lines.add("goes on " + text(log.append(bytes("c")).join()));
        }
    }

    /** Each call adds the same commands to what the folder has. */
    private void withOwnProtocol(Path folder) {
        LogHost.Builder builder = builder().protocol(Thirds::new).snapshotBytes(60).directory(folder);
        try (LocalGroup group = builder.local(4)) {
            List<ReplicatedLog<Ledger>> logs = group.open("thirds", Ledger::new);
            for (String command : List.of("d", "e", "f", "g", "h")) {
                logs.get(0).append(bytes(command)).join();
            }
            ReplicatedLog<Ledger> again = group.restart(3).open("thirds", new Ledger());
            lines.add("restarted " + again.read(Read.LINEARIZABLE, Ledger::text).join().value());
        }
    }

    private static String failure(CompletableFuture<?> future) {
        try {
            return "none: " + future.join();
        } catch (CompletionException e) {
            LogException cause = (LogException) e.getCause();
            return cause.reason() + " " + cause.mayHaveBeenApplied();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(Result<byte[]> result) {
        return new String(result.value(), UTF_8);
    }
}
