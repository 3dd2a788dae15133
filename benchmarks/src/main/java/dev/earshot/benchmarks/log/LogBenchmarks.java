package dev.earshot.benchmarks.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The commands {@code log}, {@code log-failover}, {@code log-growth} and {@code log-idle} of {@code benchmarks/run}. */
public final class LogBenchmarks {
    private LogBenchmarks() {}

    /** Exits with 1 if a run or its check fails, and with 3 if the command line is wrong. */
    public static void main(String[] args) throws Exception {
        try {
            System.exit(run(args[0], List.of(args).subList(1, args.length)) ? 0 : 1);
        } catch (BenchmarkOptions.Refused e) {
            System.err.println("benchmarks/run " + args[0] + ": " + e.getMessage());
            System.exit(3);
        } catch (FileSystemException e) {
            System.err.println(
                    "benchmarks/run " + args[0] + ": cannot write " + e.getMessage() + "; give another --out");
            System.exit(3);
        }
    }

    private static boolean run(String command, List<String> arguments) throws Exception {
        switch (command) {
            case "log" -> {
                BenchmarkOptions options = new BenchmarkOptions(SystemComparison.OPTIONS, arguments);
                BenchmarkResults results = new BenchmarkResults();
                SystemComparison.run(options, results);
                publish(command, options, results.markdown());
                return !results.anyFailed();
            }
            case "log-failover" -> {
                BenchmarkOptions options = new BenchmarkOptions(FailoverBenchmark.OPTIONS, arguments);
                publish(command, options, FailoverBenchmark.run(options).toString());
            }
            case "log-growth" -> {
                BenchmarkOptions options = new BenchmarkOptions(LogGrowthBenchmark.OPTIONS, arguments);
                publish(command, options, LogGrowthBenchmark.run(options).toString());
            }
            case "log-idle" -> {
                BenchmarkOptions options = new BenchmarkOptions(IdleLogBenchmark.OPTIONS, arguments);
                publish(command, options, IdleLogBenchmark.run(options).toString());
            }
            default -> throw new BenchmarkOptions.Refused("there is no such measurement");
        }
        return true;
    }

    private static void publish(String command, BenchmarkOptions options, String tables) throws Exception {
        new PrintStream(System.out, true, UTF_8).print(tables);
        Files.writeString(Path.of(options.text("out"), command + ".md"), tables);
    }
}
