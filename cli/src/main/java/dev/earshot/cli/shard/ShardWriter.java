package dev.earshot.cli.shard;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to write the file of a shard. It appends to a file of its own, which begins with the records of the
 * longest earlier attempt, and renames that when it is whole. So no lock is needed, though a scheduler may start a
 * shard twice at a time.
 */
public final class ShardWriter implements AutoCloseable {
    private static final long SYNC_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Console console;
    private final ShardFile.Header header;
    private final Path out;
    private final String stem;
    private final Path own;
    private final ShardLines lines = new ShardLines();

    /** Null while nothing is being written. */
    private @Nullable FileChannel channel;

    private long bytes;
    private long synced;
    private boolean whole;

    /** @param out the folder of the output, as the operator named it */
    public ShardWriter(Console console, StudyIdentity study, Shard shard, Path out) {
        this.console = console;
        this.header = new ShardFile.Header(shard, study);
        this.out = out;
        this.stem = study.command() + "-" + shard.index() + "-of-" + shard.count();
        this.own = place(stem + "." + UUID.randomUUID() + ShardFile.UNFINISHED);
    }

    private Path named(String file) {
        return out.resolve(ShardFile.FOLDER).resolve(file);
    }

    private Path place(String file) {
        return console.resolve(named(file));
    }

    /** Which shard it is. */
    public Shard shard() {
        return header.shard();
    }

    /**
     * Begins, and hands over the records of earlier attempts.
     *
     * @throws InputException if the folder cannot be written to, or has this shard of another study
     */
    public void resume(Consumer<ShardRecord> earlier) {
        try {
            Files.createDirectories(place(""));
            Optional<ShardFile> best =
                    earlier().stream().max(Comparator.comparing(this::isFinal).thenComparingLong(ShardFile::records));
            whole = best.filter(this::isFinal).isPresent();
            if (!whole) {
                begin();
            }
            if (best.isPresent()) {
                ShardFile again = ShardFile.read(best.get().path(), best.get().name(), record -> {
                    if (!whole) {
                        add(record.all());
                    }
                    earlier.accept(record);
                });
                if (whole && again.fault().isPresent()) {
                    throw ShardFile.damaged(again.name(), again.fault().get());
                }
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private boolean isFinal(ShardFile file) {
        return file.fault().isEmpty() && file.name().endsWith(ShardFile.WHOLE);
    }

    private List<ShardFile> earlier() throws IOException {
        List<ShardFile> usable = new ArrayList<>();
        for (Path path : files("{" + ShardFile.WHOLE + ",.*" + ShardFile.UNFINISHED + "}")) {
            ShardFile file =
                    ShardFile.read(path, named(path.getFileName().toString()).toString(), record -> {});
            file.header().ifPresent(there -> requireSame(file.name(), there));
            if (file.header().isEmpty() && file.name().endsWith(ShardFile.WHOLE)) {
                OutputKind.SHARD.claim(console, named(path.getFileName().toString()));
            }
            if (file.name().endsWith(ShardFile.WHOLE)) {
                file.fault()
                        .ifPresent(fault ->
                                console.err().println("note: '" + file.name() + "' is written again, as " + fault));
            }
            if (file.header().isPresent()) {
                usable.add(file);
            }
        }
        return usable;
    }

    private void requireSame(String name, ShardFile.Header there) {
        String advice = "; name another folder with --out, or remove that file";
        if (!there.shard().equals(shard())) {
            throw new InputException("'" + name + "' has shard " + there.shard() + ", not " + shard() + advice);
        }
        there.study().difference(header.study()).ifPresent(fact -> {
            throw new InputException("'" + name + "' is of another study: it has "
                    + there.study().show(fact) + ", and this one has "
                    + header.study().show(fact) + advice);
        });
    }

    private List<Path> files(String glob) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(place(""), stem + glob)) {
            found.forEach(files::add);
        }
        files.sort(Comparator.naturalOrder());
        return files;
    }

    private void begin() throws IOException {
        channel = FileChannel.open(own, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        synced = console.clock().getAsLong();
        append(ShardLines.FIRST_LINE);
        add(List.of(ShardLines.SHARD, shard().toString()));
        header.study().facts().forEach((name, values) -> {
            ShardRecord.Builder fact =
                    new ShardRecord.Builder().text(ShardLines.STUDY).text(name);
            values.forEach(fact::text);
            add(fact.build());
        });
        add(List.of(ShardLines.BEGIN));
    }

    /** Appends a record, whose first field is its kind. */
    public void add(List<String> record) {
        try {
            append(lines.write(record));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private void append(String line) throws IOException {
        if (channel == null) {
            throw ShardFile.damaged(file().toString(), "it lacks runs");
        }
        ByteBuffer buffer = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
        bytes += buffer.remaining();
        if (line.length() > ShardLines.MAX_LINE) {
            throw new InputException("a record of shard " + shard() + " has more than " + ShardLines.MAX_LINE
                    + " characters, which is the limit; run the study without --shard");
        } else if (bytes > ShardLines.MAX_BYTES) {
            throw new InputException("shard " + shard() + " has more than " + ShardLines.MAX_BYTES
                    + " bytes, which is the limit; split the study into more shards");
        }
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        if (console.clock().getAsLong() - synced > SYNC_NANOS) {
            channel.force(false);
            synced = console.clock().getAsLong();
        }
    }

    /** Makes the file whole, gives it its name, and removes what other attempts left. */
    public void finish() {
        try {
            FileChannel open = channel;
            if (open != null) {
                add(List.of(ShardLines.END));
                open.force(true);
                close();
                publish();
            }
            for (Path left : files(".*" + ShardFile.UNFINISHED)) {
                Files.deleteIfExists(left);
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private void publish() throws IOException {
        Path file = console.resolve(file());
        try {
            Files.move(own, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            // an attempt that finished first has removed this one's file
            ShardFile other = ShardFile.read(file, file().toString(), record -> {});
            if (other.fault().isPresent() || !other.header().equals(Optional.of(header))) {
                throw e;
            }
        }
    }

    private Path file() {
        return named(stem + ShardFile.WHOLE);
    }

    private InputException unwritable(IOException e) {
        return Recordings.unwritable("shard " + shard(), named(""), e, "--out");
    }

    /** What is said when the process is told to end. */
    public String unfinished() {
        return "shard " + shard() + " is unfinished, and the same command resumes it";
    }

    /**
     * The answer of a shard that is finished. It has no verdict on the study, unless it refutes a claim.
     *
     * @param refuted in how many of its runs a claim was false
     */
    public Answer answer(int runs, int refuted) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("shard", shard().index());
        summary.put("shards", shard().count());
        summary.put("runs", runs);
        summary.put("refuted", refuted);
        String text = "SHARD " + shard() + " is complete: " + Words.count(runs, "run")
                + (refuted == 0 ? "" : ", with a false claim in " + refuted) + "\n  file:    " + file()
                + "\n  merge all shards for the " + (refuted == 0 ? "verdict" : "counterexample") + "\n";
        return new Answer(refuted == 0 ? Exit.HOLDS : Exit.REFUTED, text, Map.of("file", file().toString()), summary);
    }

    @Override
    public void close() {
        try {
            if (channel != null) {
                channel.close();
                channel = null;
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }
}
