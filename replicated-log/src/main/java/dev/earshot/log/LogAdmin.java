package dev.earshot.log;

import dev.earshot.log.backup.BackupDownload;
import dev.earshot.log.backup.BackupFile;
import dev.earshot.log.backup.BackupSender;
import dev.earshot.log.backup.RestoreBootstrap;
import dev.earshot.log.net.ClientQuery;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.shell.HostEventLoop;
import dev.earshot.log.shell.HostSetup;
import dev.earshot.log.store.StoreInspection;
import dev.earshot.log.store.StoreRebuilder;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Backs up and inspects logs, and makes a new group from a backup or a survivor. All methods block, so no callback of a
 * log may call them. They throw {@link RefusedException} if a file or folder does not do, and {@link LogException} if
 * the log does not answer.
 *
 * <p>This backs up a running log, and checks the file:
 *
 * <pre>{@code
 * Path backup = folder.resolve("counter.backup");
 * LogAdmin.backup(log, backup);
 * boolean isSound = LogAdmin.check(backup).isSound();
 * }</pre>
 */
public final class LogAdmin {
    private static final int MOST_READINGS = 3;

    private final HostSetup setup;
    private final SortedMap<String, String> addresses;
    private final Function<String, Optional<Path>> folders;
    private final LongSupplier random = new SecureRandom()::nextLong;

    /** What was found or done. Its {@code toString} has lines for the operator, which say what may be missing. */
    public static final class Report {
        private final SortedMap<String, Long> slots;
        private final List<String> lines;
        private final boolean isSound;

        private Report(Map<String, Long> slots, List<String> lines, boolean isSound) {
            this.slots = Collections.unmodifiableSortedMap(new TreeMap<>(slots));
            this.lines = List.copyOf(lines);
            this.isSound = isSound;
        }

        /** The last slot of each log, or -1 if none can be used. Of two copies of a log, the later has the higher. */
        public SortedMap<String, Long> slots() {
            return slots;
        }

        /** False if {@link LogAdmin#check} has found a defect. */
        public boolean isSound() {
            return isSound;
        }

        @Override
        public String toString() {
            return String.join("\n", lines);
        }
    }

    private LogAdmin(LogHost.Builder settings, SortedMap<String, String> addresses, Optional<Path> journal) {
        Optional<Path> own = Optional.ofNullable(settings.directory);
        this.setup = settings.setup(addresses.size());
        this.addresses = addresses;
        this.folders = name -> own.or(() -> journal.map(all -> all.resolve(name + "-log")));
    }

    /** For the new group of this file, with the protocol and folder that the builder's {@code join} would take. */
    public static LogAdmin of(LogHost.Builder settings, GroupConfig group) {
        return new LogAdmin(settings, NameValidator.addresses(group), group.journal());
    }

    /** For a new group with this {@code host:port} of each member. The builder needs a directory. */
    public static LogAdmin of(LogHost.Builder settings, Map<String, String> addresses) {
        return new LogAdmin(settings, LogHost.Builder.checked(addresses), Optional.empty());
    }

    /**
     * Saves a running log with all commands that completed before the call. An earlier backup of the same log is replaced
     * atomically. Any other file is refused; move it away first.
     */
    public static Report backup(LogClient client, Path file) {
        return backup(client, file, false);
    }

    static Report backup(LogClient client, Path file, boolean replacesAny) {
        HostEventLoop.refuseToWait();
        synchronized (client.backups) {
            return backup(
                    client.log, file, replacesAny, request -> await(client.ask(ClientQuery.Kind.BACKUP, request)));
        }
    }

    /** Saves a running log through one of its members, as {@link #backup(LogClient, Path)} does through a client. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public static Report backup(ReplicatedLog<?> log, Path file) {
        HostEventLoop.refuseToWait();
        BackupSender export = new BackupSender();
        try {
            await(log.read(Read.LINEARIZABLE, machine -> true));
            return backup(
                    log.name(),
                    file,
                    false,
                    request -> await(log.read(Read.STALE, machine -> export.answer(log.open.replica(), request))));
        } finally {
            log.shell.loop().execute(export::close);
        }
    }

    private static Report backup(String log, Path file, boolean replacesAny, UnaryOperator<byte[]> member) {
        try {
            return describe(BackupDownload.save(log, file, replacesAny, member));
        } catch (IOException e) {
            throw refusal("cannot write the backup " + file, e);
        }
    }

    private static Report describe(BackupFile file) {
        String line = file.path() + " is a sound backup of the log " + file.log() + " up to slot " + file.slot();
        return new Report(Map.of(file.log(), file.slot()), List.of(line), true);
    }

    /** Why the log has no working leader and what to do, as the client's member sees it; empty if it has one. */
    public static Optional<String> diagnose(LogClient client) {
        byte[] text = await(client.ask(ClientQuery.Kind.DIAGNOSIS, new byte[0]));
        return text.length == 0 ? Optional.empty() : Optional.of(new String(text, StandardCharsets.UTF_8));
    }

    /** Reads all of a member's folder or of a backup, and changes nothing. The member may be running. */
    public static Report check(Path path) {
        try {
            return Files.isRegularFile(path) ? describe(BackupFile.read(path)) : describe(survey(path));
        } catch (BackupFile.Damaged e) {
            return new Report(Map.of(), List.of(String.valueOf(e.getMessage())), false);
        } catch (IOException e) {
            throw refusal("cannot read " + path, e);
        }
    }

    /** What a running member frees meanwhile looks like damage, but not twice in the same way. */
    private static StoreInspection survey(Path folder) throws IOException {
        List<String> before = List.of();
        for (int i = 0; i <= MOST_READINGS; i++) {
            try {
                StoreInspection survey = new StoreInspection(StorageVolume.toRead(folder));
                if (survey.problems().isEmpty() || survey.problems().equals(before)) {
                    return survey;
                }
                before = survey.problems();
            } catch (NoSuchFileException e) {
                before = List.of();
            }
        }
        throw new RefusedException(folder + " changes faster than it can be checked; stop its member first");
    }

    private static Report describe(StoreInspection survey) {
        SortedMap<String, Long> slots = survey.slots(List.of());
        List<String> lines = new ArrayList<>();
        slots.forEach((log, slot) ->
                lines.add("log " + log + (slot < 0 ? ": no usable state" : ": complete up to slot " + slot)));
        survey.problems().forEach(problem -> lines.add("damaged: " + problem));
        boolean isSound = survey.problems().isEmpty() && !slots.containsValue(-1L);
        lines.add(
                isSound
                        ? "all files are sound"
                        : "keep the folder; a running member repairs its files, and a start repairs a snapshot or says what to do");
        return new Report(slots, lines, isSound);
    }

    /**
     * Fills the empty folder of the member whose name sorts first. The others join it with empty folders.
     *
     * @param backups one for each log
     */
    public Report restore(Path... backups) {
        if (backups.length == 0) {
            throw new IllegalArgumentException("there is no backup; name one for each log");
        }
        String member = addresses.firstKey();
        Path folder = folder(member);
        StoppedGroupCheck.require(addresses);
        try (StorageVolume volume = StorageVolume.of(folder)) {
            StoreRebuilder rewrite = new StoreRebuilder(volume, member, setup.identity(), random);
            RestoreBootstrap logs = new RestoreBootstrap(setup.protocol(), addresses, member, rewrite.disk(), random);
            rewrite.restore(logs.from(List.of(backups)));
            return report(logs, member, "the folder of " + member + " is " + folder);
        } catch (IOException e) {
            throw refusal("cannot restore into " + folder, e);
        }
    }

    /**
     * Makes a stopped survivor the first voter of a new group, which the others join with empty folders. Writes that it
     * has not seen are lost. Its old files are copied to {@code FOLDER.old-N}. After a crash, call it again.
     *
     * @param machines one in its initial state for each log in the folder; do not use them afterwards
     */
    public Report recover(String member, Map<String, ? extends StateMachine> machines) {
        Path folder = folder(member);
        StoppedGroupCheck.require(addresses);
        IntFunction<Path> archives = number -> folder.resolveSibling(folder.getFileName() + ".old-" + number);
        Map<String, StateMachinePort> applications = new TreeMap<>();
        machines.forEach((log, machine) -> applications.put(log, new ReplicatedLog.Machine(machine, () -> {})));
        try (StorageVolume volume = StorageVolume.of(folder)) {
            StoreRebuilder rewrite = new StoreRebuilder(volume, member, setup.identity(), random);
            RestoreBootstrap logs = new RestoreBootstrap(setup.protocol(), addresses, member, rewrite.disk(), random);
            int kept = rewrite.recover(
                    number -> StorageVolume.of(archives.apply(number)), old -> logs.from(old, applications));
            return report(
                    logs, member, "the old files are kept in " + archives.apply(kept) + "; recover no other member");
        } catch (IOException e) {
            throw refusal("cannot recover " + folder, e);
        }
    }

    private Path folder(String member) {
        if (!addresses.containsKey(member)) {
            throw new RefusedException("there is no member '" + member + "', only " + addresses.keySet());
        }
        return folders.apply(member)
                .orElseThrow(() -> new RefusedException(member
                        + " has no folder for its logs; give the group a journal, or the builder directory(...)"))
                .toAbsolutePath()
                .normalize();
    }

    private Report report(RestoreBootstrap logs, String member, String where) {
        List<String> lines = new ArrayList<>(logs.lines());
        lines.add(where);
        lines.add(
                addresses.size() == 1
                        ? "now start " + member
                        : "rename the old folders of the others, and keep them; then start " + member
                                + ", and then the others");
        return new Report(logs.slots(), lines, true);
    }

    private static <T> T await(CompletableFuture<Result<T>> answer) {
        try {
            return answer.join().value();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static RefusedException refusal(String what, IOException cause) {
        // the message of such an exception can be a mere path
        Object why = cause instanceof FileSystemException ? cause : cause.getMessage();
        RefusedException refusal = new RefusedException(what + ": " + why);
        refusal.initCause(cause);
        return refusal;
    }
}
