package dev.earshot.benchmarks;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the CPU time per instance with that of another release. Each row has its own JVM, in which both releases
 * are loaded and take turns.
 */
@NullMarked
public final class ReleaseCpuBenchmark {
    /** The engine, the algorithm, n, and the instances in flight. */
    private static final List<String> ROWS = List.of(
            "group LastVoting 3 1",
            "group LastVoting 3 1024",
            "group OneThirdRule 3 1024",
            "constant LastVoting 5 1",
            "constant LastVoting 5 100",
            "random LastVoting 5 1",
            "random OneThirdRule 5 100",
            "lock-step LastVoting 3 1",
            "lock-step Table 3 1",
            "member Table 1 150");

    /** Rows of {@link EmbeddedModeBenchmark}, for releases from 0.5.0 on. */
    private static final List<String> AKKA_ROWS = List.of(
            "akka-group LastVoting 3 1024",
            "akka-members LastVoting 3 1024",
            "akka-members LastVoting 3 1",
            "akka-journals LastVoting 3 64",
            "akka-defaults LastVoting 3 64");

    private static final int WARM_UP = 25;
    private static final int PAIRS = 40;

    private ReleaseCpuBenchmark() {}

    /** Takes the other release's {@code earshot-cli.jar}. Then {@code akka} selects its rows, or a row is measured in this JVM. */
    public static void main(String[] args) throws ReflectiveOperationException, IOException, InterruptedException {
        if (args.length == 0 || !Files.isRegularFile(Path.of(args[0]))) {
            System.err.println("benchmarks/run paired: name the earshot-cli.jar of another release");
            System.exit(3);
        }
        String own = System.getProperty("java.class.path");
        boolean akka = args.length > 1 && args[1].equals("akka");
        if (args.length > 1 && !akka) {
            // the other release has a logback.xml too, which Logback would report at length
            System.setProperty("logback.statusListenerClass", "ch.qos.logback.core.status.NopStatusListener");
            String[] row = args[1].split(" ");
            String benchmarks = own.split(File.pathSeparator)[0];
            System.out.println(measured(row, load(benchmarks + File.pathSeparator + args[0], row), load(own, row)));
            // the groups have threads
            System.exit(0);
        }
        System.out.println("| engine | algorithm | n | in flight | CPU time, of the other release | quartiles |");
        System.out.println("|---|---|--:|--:|--:|--:|");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        for (String row : akka ? AKKA_ROWS : ROWS) {
            new ProcessBuilder(
                            java,
                            "-Xms1g",
                            "-Xmx1g",
                            "-XX:+UseParallelGC",
                            "-cp",
                            own,
                            ReleaseCpuBenchmark.class.getName(),
                            args[0],
                            row)
                    .inheritIO()
                    .start()
                    .waitFor();
        }
    }

    private static LongUnaryOperator load(String classPath, String[] row)
            throws ReflectiveOperationException, IOException {
        List<URL> places = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator)) {
            places.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        return (LongUnaryOperator) loader.loadClass(ReleaseBenchmarkLoad.class.getName())
                .getMethod("of", String.class, String.class, int.class, int.class)
                .invoke(null, row[0], row[1], Integer.parseInt(row[2]), Integer.parseInt(row[3]));
    }

    private static String measured(String[] row, LongUnaryOperator other, LongUnaryOperator own) {
        long instances = row[0].equals("group") ? 10_000 : 3_000;
        double[] ratios = new double[PAIRS];
        for (int i = -WARM_UP; i < PAIRS; i++) {
            double baseline = (double) other.applyAsLong(instances);
            ratios[Math.max(0, i)] = own.applyAsLong(instances) / baseline;
        }
        Arrays.sort(ratios);
        return String.format(
                Locale.ROOT,
                "| %s | %.2f | %.2f to %.2f |",
                String.join(" | ", row),
                ratios[PAIRS / 2],
                ratios[PAIRS / 4],
                ratios[3 * PAIRS / 4]);
    }
}
