package dev.earshot.log;

import dev.earshot.log.net.FileDescriptorBudget;
import dev.earshot.log.net.TlsHandshakeExecutor;
import dev.earshot.log.ports.MemberHealth;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.log.store.DiskStore;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.specs.api.Internal;
import io.netty.channel.Channel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * What Earshot's own tools need beyond the API.
 *
 * @hidden
 */
@Internal
public final class LogInternals {
    private LogInternals() {}

    /**
     * A state machine with deadlines that are relative to the log's time.
     *
     * @hidden
     */
    @Internal
    public interface Expiring {
        /** Returns the command with those so many milliseconds later. It must not throw, or change the argument. */
        byte[] prolong(byte[] command, long millis);
    }

    /** Has each member that the builder starts tell the observer for its name what its processes do. */
    public static LogHost.Builder observe(LogHost.Builder builder, Function<String, SlotObserver> observerOfMember) {
        builder.observers = observerOfMember;
        return builder;
    }

    /** Has the members use this protocol, with its fast paths. */
    public static void decideBy(LogHost.Builder builder, SlotProtocol protocol) {
        builder.protocol = protocol;
    }

    /** Has the members found their logs if their folders are empty. The caller has made those folders. */
    public static void foundIfEmpty(LogHost.Builder builder) {
        builder.isOwnStorage = true;
    }

    /** The folder of the member's store; empty if the group keeps its logs in memory. */
    public static Optional<Path> folder(GroupConfig group, String member) {
        return group.journal().map(all -> all.resolve(member + "-log"));
    }

    /** Whether the member has a store in its folder. */
    public static boolean hasStore(GroupConfig group, String member) {
        return folder(group, member)
                .filter(it -> Files.exists(it.resolve(DiskStore.MANIFEST)))
                .isPresent();
    }

    /** The time that the log would give a command now. Other threads than the host's wait for its current step. */
    public static long millis(ReplicatedLog<?> log) {
        return log.shell.loop().call(log.open.replica().clock()::millis);
    }

    /** How many milliseconds that time is ahead of the members' clocks. */
    public static long skew(ReplicatedLog<?> log) {
        return log.shell.loop().call(log.open.replica().clock()::skew);
    }

    /** 2 once the log has recorded that all members run 0.5.0 or later, and 1 before. It does not wait. */
    public static int level(ReplicatedLog<?> log) {
        return log.open.replica().level();
    }

    /** Whether the process has a file descriptor to spare for this client of another port. It counts until it is closed. */
    public static boolean admits(Channel client) {
        return FileDescriptorBudget.OF_PROCESS.take(client, FileDescriptorBudget.Use.OTHER_PORT);
    }

    /** Runs the TLS handshake of this channel away from its event loop. */
    public static Executor handshake(Channel channel) {
        return TlsHandshakeExecutor.of(channel);
    }

    /** Saves a log in the place of any backup. */
    public static LogAdmin.Report replaceBackup(LogClient client, Path file) {
        return LogAdmin.backup(client, file, true);
    }

    /** Asks each member about its disk and its round trips. */
    public static List<MemberHealth> health(LogClient client, LogStatus status) {
        return HealthQuery.of(client, status);
    }
}
