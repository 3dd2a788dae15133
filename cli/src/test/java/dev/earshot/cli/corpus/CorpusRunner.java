package dev.earshot.cli.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.cli.Repository;
import dev.earshot.cli.corpus.Answer.Outcome;
import dev.earshot.cli.corpus.VerifierProcess.Cause;
import dev.earshot.cli.corpus.VerifierProcess.Ending;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Verifies inputs with one build. Each input has a folder for its report, output, runs and attempts. The folder's name has
 * the fingerprints of the build and of the source, so an answer in it is taken as it is, and an interrupted run resumes.
 */
final class CorpusRunner implements AutoCloseable {
    static final Path RESULTS = Repository.root().resolve("target/corpus");

    /** After this progress line, 0.7.0 answers a signal with a report that only a refutation could change. */
    private static final String LONG_SEARCHES = "long searches for runs against the open claims follow";

    private final VerifierBuild build;
    private final Path results;
    private final Optional<Duration> limit;
    private final VerifierProcess process;

    /** @param limit the CPU time after which a verification is ended */
    CorpusRunner(VerifierBuild build, Path results, Optional<Duration> limit) throws IOException {
        this.build = build;
        this.results = Files.createDirectories(results.resolve(build.column() + "-" + build.revision()));
        this.limit = limit;
        this.process = new VerifierProcess(build.classPath(), this.results);
    }

    Path folder(CorpusRow row) throws IOException {
        String source = Fingerprint.of(InputSource.of(row).files());
        String settings = String.join("", row.parameters()) + (row.right().isUnsafe() ? "-searched" : "");
        return results.resolve(row.input() + "-" + source + settings);
    }

    Path attempts(CorpusRow row) throws IOException {
        return folder(row).resolve("attempts.tsv");
    }

    Answer answer(CorpusRow row) throws IOException, InterruptedException {
        Path folder = folder(row);
        Path stored = folder.resolve("answer.txt");
        if (Files.exists(stored)) {
            Answer known = Answer.parse(Files.readString(stored));
            if (known.outcome() != Outcome.CAPPED || limit.isPresent()) {
                return known;
            }
        }
        return answerAfresh(row);
    }

    /** Verifies the input even if an answer is stored, and stores the new answer. */
    Answer answerAfresh(CorpusRow row) throws IOException, InterruptedException {
        Path folder = folder(row);
        clear(folder);
        Answer answer;
        try (PrintStream log = new PrintStream(folder.resolve("output.txt").toFile(), UTF_8)) {
            answer = verify(row, folder, log);
        }
        if (answer.outcome() != Outcome.CRASHED) {
            if (build.isCurrent()) {
                ExecutedCode.assertAmongInputs(process.initialisedClasses());
            }
            Path draft = Files.writeString(folder.resolve("answer.new"), answer.toString());
            Files.move(draft, folder.resolve("answer.txt"), StandardCopyOption.ATOMIC_MOVE);
        }
        return answer;
    }

    private Answer verify(CorpusRow row, Path folder, PrintStream log) throws IOException, InterruptedException {
        InputSource source = InputSource.of(row);
        List<String> command = new ArrayList<>(List.of(
                "earshot", "verify", source.protocol(), "--no-cache", "--format", "json", "--out", folder.toString()));
        row.parameters().forEach(value -> command.addAll(List.of("-P", value)));
        if (build.isCurrent()) {
            // derived good rounds change no answer
            command.addAll(List.of("--no-derive", "--attempts", attempts(row).toString()));
        }
        if (!source.files().isEmpty()) {
            Path classes = folder.resolve("classes");
            Ending compiled = compile(source, classes, log);
            if (compiled.exit() != 0) {
                return Answer.withoutReport(compiled.cause() == Cause.FINISHED ? Outcome.UNCOMPILED : Outcome.CRASHED);
            }
            command.addAll(List.of("--classpath", classes.toString()));
        }
        boolean searchesLong = row.right().isUnsafe();
        Ending ending = process.run(command, log, line -> !searchesLong && line.endsWith(LONG_SEARCHES), limit);
        Path report = folder.resolve("earshot.json");
        if (ending.cause() == Cause.CAPPED || ending.cause() == Cause.DIED) {
            return Answer.withoutReport(ending.cause() == Cause.CAPPED ? Outcome.CAPPED : Outcome.CRASHED);
        }
        return Files.exists(report)
                ? Answer.of(new ObjectMapper().readTree(report.toFile()))
                : Answer.withoutReport(
                        Outcome.ofExit(ending.exit()) == Outcome.REFUSED ? Outcome.REFUSED : Outcome.CRASHED);
    }

    private Ending compile(InputSource source, Path classes, PrintStream log) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("javac", "-encoding", "UTF-8", "-g", "-proc:none", "-nowarn", "-d", classes.toString()));
        source.files().forEach(file -> command.add(file.toString()));
        return process.run(command, log, line -> false, Optional.empty());
    }

    private static void clear(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(folder))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        Files.createDirectories(folder);
    }

    @Override
    public void close() throws IOException {
        process.close();
    }
}
