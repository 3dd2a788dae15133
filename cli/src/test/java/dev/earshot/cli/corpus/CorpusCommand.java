package dev.earshot.cli.corpus;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code corpus/run}. */
@Command(
        name = "corpus/run",
        description = "Verifies inputs of the corpus, and compares the answers with corpus/answers.tsv.",
        footer = "Exit code: 0 no answer is lost or wrong, 1 one is, 3 wrong usage.",
        exitCodeOnInvalidInput = CorpusCommand.WRONG_USAGE)
final class CorpusCommand implements Callable<Integer> {
    static final int WRONG_USAGE = 3;

    @Parameters(paramLabel = "NAME", description = "Inputs, class names or folders (default: all that are scheduled).")
    List<String> names = List.of();

    @Option(names = "--update", description = "Write the answers to the table, unless one is lost or wrong.")
    boolean update;

    @Option(names = "--release", paramLabel = "JAR", description = "Ask this earshot-cli.jar, and compare nothing.")
    Path release;

    @Option(names = "--limit", paramLabel = "SECONDS", description = "End a verification after this CPU time.")
    Long seconds;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final Path tableFile;
    private final Path results;
    private final PrintStream out;

    CorpusCommand(Path tableFile, Path results, PrintStream out) {
        this.tableFile = tableFile;
        this.results = results;
        this.out = out;
    }

    public static void main(String[] args) {
        System.exit(new CorpusCommand(CorpusTable.FILE, CorpusRunner.RESULTS, System.out).run(args));
    }

    int run(String... args) {
        return new CommandLine(this).execute(args);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            CorpusTable table = CorpusTable.read(tableFile);
            List<CorpusRow> rows = names.isEmpty()
                    ? table.scheduled()
                    : names.stream()
                            .flatMap(name -> table.named(name).stream())
                            .distinct()
                            .toList();
            return verify(
                    rows, release == null ? VerifierBuild.current() : VerifierBuild.release(release.toAbsolutePath()));
        } catch (IllegalArgumentException e) {
            out.println("error: " + e.getMessage());
            return WRONG_USAGE;
        }
    }

    private int verify(List<CorpusRow> rows, VerifierBuild build) throws IOException, InterruptedException {
        List<String> allFaults = new ArrayList<>();
        Optional<Duration> limit = Optional.ofNullable(seconds).map(Duration::ofSeconds);
        try (CorpusRunner runner = new CorpusRunner(build, results, limit)) {
            for (CorpusRow row : rows) {
                Answer answer = runner.answer(row);
                List<String> faults = build.isCurrent() ? AnswerCheck.faults(row, answer) : List.of();
                out.println((faults.isEmpty() ? "" : "FAILED ") + row.input() + ": " + answer);
                allFaults.addAll(faults);
                if (!faults.isEmpty()) {
                    allFaults.add("  see " + runner.folder(row));
                } else if (update) {
                    write(row.input(), build, answer, runner.attempts(row));
                }
            }
        }
        allFaults.forEach(out::println);
        return allFaults.isEmpty() ? 0 : 1;
    }

    /** Reads the table again, which may have been edited during a long run. */
    private void write(String input, VerifierBuild build, Answer answer, Path attempts) throws IOException {
        CorpusTable table = CorpusTable.read(tableFile).withColumn(build.column());
        CorpusRow row = table.named(input).get(0).with(Map.of(build.column(), answer.toString()));
        table.with(build.isCurrent() ? row.with(AttemptSummary.cells(attempts)) : row)
                .write(tableFile);
    }
}
