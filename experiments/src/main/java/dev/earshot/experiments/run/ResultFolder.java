package dev.earshot.experiments.run;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The runs of an experiment in a folder. While it runs they are appended to a log, each a whole line with a checksum; a
 * line that is torn because the process or the machine died is not read again. At the end they are sorted into
 * {@code runs.csv}.
 */
final class ResultFolder implements RunStore, AutoCloseable {
    private static final String LOG = "runs.log";
    static final String IDENTITY = "experiment.txt";
    private static final long SYNC_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Place(int setting, int repetition) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return setting != other.setting
                    ? Integer.compare(setting, other.setting)
                    : Integer.compare(repetition, other.repetition);
        }
    }

    private final Experiment experiment;
    private final Path folder;
    private final SortedMap<Place, Run> runs = new TreeMap<>();
    private final FileChannel log;
    private boolean ofOtherEarshot;
    private long synced = System.nanoTime();

    /**
     * Those in the folder, which is made if there is none. Simulated runs of another Earshot are read too, and must be
     * {@linkplain #isOfOtherEarshot checked}.
     *
     * @throws BadExperimentException if it has the runs of another experiment, or of other code
     */
    ResultFolder(Experiment experiment, Path folder) {
        this(experiment, folder, Origin.of(experiment), true);
    }

    /** The same, for runs with exactly this {@linkplain Origin#of origin}. */
    ResultFolder(Experiment experiment, Path folder, String identity) {
        this(experiment, folder, identity, false);
    }

    private ResultFolder(Experiment experiment, Path folder, String identity, boolean mayUpgrade) {
        this.experiment = experiment;
        this.folder = folder;
        try {
            Files.createDirectories(folder);
            claim(identity, mayUpgrade);
            read(folder.resolve(Rows.FILE), false);
            read(folder.resolve(LOG), true);
            log = FileChannel.open(
                    folder.resolve(LOG),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.APPEND);
            // whatever was torn ends here
            append("\n");
        } catch (IOException e) {
            throw new UncheckedIOException("the folder " + folder + " cannot be used for results", e);
        }
    }

    private void claim(String identity, boolean mayUpgrade) throws IOException {
        Path file = folder.resolve(IDENTITY);
        if (!Files.exists(file)) {
            if (Files.exists(folder.resolve(Rows.FILE))) {
                throw new BadExperimentException(List.of(folder + " has runs.csv without " + IDENTITY
                        + ", so nobody knows of which experiment; choose another folder"));
            }
            AtomicFile.write(file, identity);
            return;
        }
        List<String> here = identity.lines().toList();
        List<String> there = new ArrayList<>();
        ResultLineReader.read(file, (line, number) -> {
            if (number <= here.size()) {
                there.add(line);
            }
        });
        ofOtherEarshot = mayUpgrade && Origin.differInEarshot(there, here) && isRepeatable();
        for (int i = 0; i < here.size() && !ofOtherEarshot; i++) {
            if (i >= there.size() || !here.get(i).equals(there.get(i))) {
                throw new BadExperimentException(List.of(difference(there, here, i)));
            }
        }
    }

    /** Whether every stored run can be read, and made again to the same figures. */
    private boolean isRepeatable() throws IOException {
        List<String> header = new ArrayList<>();
        if (Files.exists(folder.resolve(Rows.FILE))) {
            ResultLineReader.read(folder.resolve(Rows.FILE), (line, number) -> {
                if (number == 1) {
                    header.add(line);
                }
            });
        }
        return headers().containsAll(header)
                && experiment.settings().stream()
                        .noneMatch(setting -> setting.parameters().real());
    }

    /** The header of each layout, the newest first. */
    private List<String> headers() {
        return IntStream.range(0, Rows.LAYOUT)
                .mapToObj(age -> Rows.header(experiment, Rows.LAYOUT - age))
                .toList();
    }

    /** Whether another Earshot made the runs. None may be added before all are repeated and {@link #adopt}ed. */
    boolean isOfOtherEarshot() {
        return ofOtherEarshot;
    }

    /** Records that this Earshot makes the same runs, and keeps them with all that it measures. */
    void adopt(List<Run> repeated) {
        repeated.forEach(this::add);
        try {
            log.force(false);
            AtomicFile.write(folder.resolve(IDENTITY), Origin.of(experiment));
            ofOtherEarshot = false;
        } catch (IOException e) {
            throw new UncheckedIOException("results cannot be written to " + folder, e);
        }
    }

    /** Says how two origins differ, whose lines agree before this index. */
    private String difference(List<String> stored, List<String> given, int index) {
        String there = index < stored.size() ? stored.get(index) : "";
        String here = given.get(index);
        if (here.startsWith(Origin.CONTENT_OF) && (there.isEmpty() || there.startsWith(Origin.CONTENT_OF))) {
            String name = here.substring(Origin.CONTENT_OF.length(), here.lastIndexOf(": "));
            return folder + " has runs from before " + name + " was changed, which are not to be mixed with new ones;"
                    + " choose another folder, or remove that one";
        }
        // a key that has its default may have no line
        String how = lacksKeyOf(stored, here)
                ? "only this one has '" + here + "'"
                : lacksKeyOf(given, there)
                        ? "only that one has '" + there + "'"
                        : "there '" + there + "', here '" + here + "'";
        return folder + " has the runs of another experiment: " + how + "; choose another folder with --out";
    }

    private static boolean lacksKeyOf(List<String> lines, String line) {
        String key = line.substring(0, line.indexOf(':') + 1);
        return !line.startsWith(Origin.CONTENT_OF) && lines.stream().noneMatch(it -> it.startsWith(key));
    }

    private void read(Path file, boolean checked) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        List<RunCsvHeader> layouts = headers().stream().map(RunCsvHeader::new).toList();
        ResultLineReader.read(file, (line, number) -> {
            int end = checked ? line.lastIndexOf(' ') : line.length();
            if (end > 0 && (!checked || line.substring(end + 1).equals(checksum(line.substring(0, end))))) {
                layouts.stream()
                        .flatMap(columns -> columns.run(line.substring(0, end)).stream())
                        .findFirst()
                        .filter(run -> run.setting() >= 0
                                && run.setting() < experiment.settings().size())
                        .ifPresent(run -> runs.put(new Place(run.setting(), run.repetition()), run));
            }
        });
    }

    private static String checksum(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    @Override
    public synchronized boolean has(int setting, int repetition) {
        return runs.containsKey(new Place(setting, repetition));
    }

    @Override
    public synchronized int count() {
        return runs.size();
    }

    @Override
    public synchronized void add(Run run) {
        runs.put(new Place(run.setting(), run.repetition()), run);
        String row = Rows.row(run, experiment, Rows.LAYOUT);
        try {
            InstanceCsv.keep(run, folder);
            append(row + " " + checksum(row) + "\n");
            if (System.nanoTime() - synced > SYNC_NANOS) {
                log.force(false);
                synced = System.nanoTime();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a result cannot be written to " + folder.resolve(LOG), e);
        }
    }

    private void append(String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            log.write(bytes);
        }
    }

    @Override
    public synchronized List<Run> of(int setting, int repetitions) {
        return List.copyOf(runs.subMap(new Place(setting, 0), new Place(setting, repetitions))
                .values());
    }

    /** Sorts everything into {@code runs.csv} and ends the log. */
    synchronized void seal() {
        int layout =
                runs.values().stream().mapToInt(run -> run.measured().layout()).reduce(1, Math::max);
        try {
            AtomicFile.writeLines(
                    folder.resolve(Rows.FILE),
                    Stream.concat(
                            Stream.of(Rows.header(experiment, layout)),
                            runs.values().stream().map(run -> Rows.row(run, experiment, layout))));
            log.close();
            Files.delete(folder.resolve(LOG));
        } catch (IOException e) {
            throw new UncheckedIOException("results cannot be written to " + folder, e);
        }
    }

    @Override
    public synchronized void close() {
        try {
            log.close();
        } catch (IOException e) {
            throw new UncheckedIOException("the log of results in " + folder + " cannot be closed", e);
        }
    }
}
