package dev.earshot.cli.verify;

import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.ReportStyle;
import dev.earshot.verifier.report.TerminalReport;
import dev.earshot.verifier.store.KeptText;
import dev.earshot.verifier.store.ProofStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Caches what {@code verify} prints of a proved algorithm, keyed by all bytes of its class path. It spares a repeated
 * command the reading of the code, which every other key of the cache needs.
 */
@NullMarked
final class VerifyOutputCache {
    private static final int MAX_FILES = 4_096;
    private static final long MAX_BYTES = 16 << 20;

    private record Output(String text) {}

    private final Protocol<?> protocol;
    private final List<Path> places;
    private final Optional<List<String>> contents;
    private final Optional<TaskResultCache.Entry<Output>> entry;

    /**
     * @param places the class path and the lemma file
     * @param options all else that the output depends on
     */
    VerifyOutputCache(ProofStore store, Protocol<?> protocol, List<Path> places, List<?> options) {
        this.protocol = protocol;
        this.places = places;
        this.contents = contents();
        this.entry = contents.map(files -> new TaskResultCache(store, () -> false)
                .of(
                        Output.class,
                        () -> List.of(
                                files,
                                new ProtocolCodeDigests(protocol).ofAll(),
                                protocol.identity(),
                                protocol.origin(),
                                options)));
    }

    /** The name and hash of each file; empty if they are too many, or cannot be read. */
    private Optional<List<String>> contents() {
        List<String> hashes = new ArrayList<>();
        long bytes = 0;
        for (Path place : Stream.concat(places.stream(), CodeIdentity.places(protocol.type()).stream())
                .filter(Files::exists)
                .distinct()
                .toList()) {
            try (Stream<Path> all = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : all.limit(MAX_FILES + 1).sorted().toList()) {
                    bytes += Files.size(file);
                    if (bytes > MAX_BYTES || hashes.size() == MAX_FILES) {
                        return Optional.empty();
                    }
                    String content =
                            Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
                    hashes.add(file + " " + KeptText.hash(content));
                }
            } catch (IOException | UncheckedIOException e) {
                return Optional.empty();
            }
        }
        return Optional.of(hashes);
    }

    Optional<String> output() {
        return entry.flatMap(TaskResultCache.Entry::find).map(Output::text);
    }

    /**
     * Keeps the output for a report with every claim proved, unless a compiler has changed the files meanwhile.
     * A report with a run is not kept, since its file must be written each time.
     */
    void keep(Report report) {
        boolean hasRun = report.details().terminations().diagnoses().stream()
                .anyMatch(it -> it.lasso().isPresent());
        if (report.exitCode() == 0 && !hasRun && report.stoppedByClock() == 0 && contents.equals(contents())) {
            Report again = ClaimAccounting.asCached(report);
            String text = new TerminalReport(ReportStyle.SHORT, Replays.none()).of(again, Optional.empty()) + "\n"
                    + SummaryPrinter.closing(List.of(again), false, false);
            entry.ifPresent(it -> it.keep(new Output(text)));
        }
    }
}
