package dev.earshot.experiments;

import dev.earshot.experiments.latency.DelayFile;
import dev.earshot.experiments.latency.DelayFileRules;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.text.TextFile;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The delay files of one experiment, each read once however many settings name it. */
final class DelayFiles {
    /** Of all files together: their delays take 240 MB. */
    private static final long MAX_LINES = 30_000_000;

    /** What is wrong with a file or its options; the message says what to do. */
    static final class BadFileException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        BadFileException(IllegalArgumentException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private record Contents(IntFunction<DelayFile.Reading> readings, String name, Path path, String identity) {}

    private record Group(String text, int n) {}

    private static final IntFunction<DelayFile.Reading> NO_DELAYS = n -> new DelayFile.Reading(Links.NONE, "", "");
    private static final Contents ABSENT = new Contents(NO_DELAYS, "", Path.of(""), "");

    private final List<Path> directories;
    final DelayFileRules rules;
    private final Map<String, Supplier<Contents>> contents = new HashMap<>();
    private final Map<Group, DelayFile.Reading> readings = new LinkedHashMap<>();
    private long lines;

    /** With paths relative to the first of these folders that has the file. */
    DelayFiles(List<Path> directories, DelayFileRules rules) {
        this.rules = rules;
        this.directories = directories;
    }

    /**
     * The delays among n that {@code measured(…)} or {@code matrix(…)} stands for.
     *
     * @param isLossy whether the setting loses messages, and so accounts for lost probes
     */
    Links links(String text, int n, boolean isLossy) {
        DelayFile.Reading reading = reading(text, n);
        if (!isLossy && reading.lostProbes().isPresent()) {
            throw new BadFileException(
                    new IllegalArgumentException(reading.lostProbes().get()));
        }
        return reading.links();
    }

    private synchronized DelayFile.Reading reading(String text, int n) {
        try {
            return readings.computeIfAbsent(
                    new Group(text, n), group -> contents(text).readings().apply(n));
        } catch (IllegalArgumentException e) {
            throw new BadFileException(e);
        }
    }

    /** The file that the text names, as it was read for a group of n. */
    synchronized LoadedContent loaded(String text, int n) {
        Contents file = contents(text);
        return file.equals(ABSENT)
                ? LoadedContent.ABSENT
                : new LoadedContent(
                        file.identity(),
                        Optional.of(new LoadedFile(file.name(), file.path(), summary(text, n))),
                        reading(text, n).changes());
    }

    /** The name of the file, and what was read from it for a group of n. */
    private String summary(String text, int n) {
        DelayFile.Reading reading = reading(text, n);
        return contents(text).name() + ": " + reading.summary() + "; options: " + reading.options();
    }

    private Contents contents(String text) {
        return contents.computeIfAbsent(text, this::read).get();
    }

    /** A failure is kept too, since a pipe can be read only once. */
    private Supplier<Contents> read(String text) {
        try {
            DelayFile file = DelayFile.open(text, directories, rules);
            if (lines + file.lines() > MAX_LINES) {
                throw new IllegalArgumentException("with " + file.name() + " the delay files have more than "
                        + MAX_LINES + " lines together, which is the limit");
            }
            IntFunction<DelayFile.Reading> delays = rules == DelayFileRules.UNPARSED ? NO_DELAYS : file.read();
            Contents read = new Contents(delays, file.name(), file.path(), file.identity());
            lines += file.lines();
            return () -> read;
        } catch (IllegalArgumentException e) {
            if (rules == DelayFileRules.UNPARSED
                    && (e.getCause() instanceof NoSuchFileException
                            || e.getCause() instanceof TextFile.NotTextException)) {
                return () -> ABSENT;
            }
            return () -> {
                throw e;
            };
        }
    }
}
