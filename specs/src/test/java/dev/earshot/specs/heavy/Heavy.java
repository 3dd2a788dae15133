package dev.earshot.specs.heavy;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** The main class of {@code .ci/heavy}, which compiles the tests and starts it in the project's root. */
final class Heavy {
    private static final Path ROOT = Path.of("").toAbsolutePath();
    private static final Path FOLDER = Path.of("target", "heavy");

    private static volatile Run started;

    private Heavy() {}

    public static void main(String[] arguments) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(Heavy::cleanUp));
        try {
            System.exit(run(new Options(arguments)));
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(3);
        }
    }

    private static int run(Options options) throws Exception {
        Checkout checkout =
                new Checkout(ROOT, scratch().resolve("index"), environment(System.getProperties(), System.getenv()));
        List<HeavyPart> all = new ArrayList<>();
        for (String module : System.getProperty("heavy.modules").split(",", -1)) {
            all.addAll(parts(module, checkout));
        }
        Passes passes = new Passes(Path.of(System.getProperty("heavy.passes")), Path.of(".ci", "heavy-times.tsv"));
        Run run = new Run(checkout, passes, FOLDER, options, System.out);
        started = run;
        List<HeavyPart> selected = options.select(all);
        List<HeavyPart> due = run.due(selected);
        if (!options.status) {
            run.execute(due, part -> {
                Path copy = Files.createTempDirectory(scratch(), "inputs");
                checkout.copy(part.inputs(), copy);
                return jvm(part.module(), copy);
            });
        }
        if (options.writesTimes) {
            passes.writeTimes(all);
        }
        run.summarise(selected);
        return run.exitCode(due);
    }

    /** The temporary folder with the index and the copies of inputs. */
    private static Path scratch() {
        return Path.of(System.getProperty("heavy.scratch"));
    }

    private static void cleanUp() {
        if (started != null) {
            started.stop();
        }
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        try (Stream<Path> files = Files.walk(scratch())) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException e) {
            System.err.println("warning: " + scratch() + " is not deleted: " + e);
        }
    }

    /** The JDK, and the variables through which a test's JVM could get other options, such as fewer seeds. */
    static String environment(Properties system, Map<String, String> variables) {
        return Stream.concat(
                        Stream.of("java.vendor", "java.runtime.version").map(system::getProperty),
                        Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                                .map(name -> variables.getOrDefault(name, "")))
                .collect(joining("\n"));
    }

    private static List<HeavyPart> parts(String module, Checkout checkout) throws IOException, InterruptedException {
        Path list = FOLDER.resolve(module.replace('/', '-') + ".parts").toAbsolutePath();
        if (!Files.exists(list)) {
            Path draft = Path.of(list + ".new");
            ProcessBuilder lister = jvm(module, ROOT).inheritIO();
            lister.command().add(1, "-XX:TieredStopAtLevel=1");
            lister.command().addAll(List.of("target/test-classes", draft.toString()));
            if (lister.start().waitFor() != 0 || Files.size(draft) == 0) {
                throw new IOException("the heavy tests of " + module + " cannot be listed");
            }
            Files.move(draft, list);
        }
        List<String> table = Files.readAllLines(Path.of(PartInputs.TABLE));
        List<String> built = dependencies(module).stream()
                .map(jar -> ROOT.relativize(Path.of(jar)).toString())
                .filter(jar -> !jar.startsWith("..") && jar.contains("/target/"))
                .toList();
        List<HeavyPart> parts = new ArrayList<>();
        for (String line : Files.readAllLines(list)) {
            String[] cells = line.split("\t", -1);
            PartInputs inputs = PartInputs.of(module, line.substring(0, line.indexOf('#')), built, table);
            parts.add(new HeavyPart(cells[0], cells[1], inputs, checkout.key(inputs)));
        }
        return parts;
    }

    private static List<String> dependencies(String module) throws IOException {
        return List.of(Files.readString(Path.of(module, "target", "heavy.classpath"))
                .strip()
                .split(File.pathSeparator, -1));
    }

    /** A JVM like that of Surefire with {@code -Pheavy}, which works in the module's folder below {@code files}. */
    private static ProcessBuilder jvm(String module, Path files) throws IOException {
        Path base = files.resolve(module);
        Path built = ROOT.resolve(module).resolve("target");
        List<String> path = new ArrayList<>(List.of(built + "/test-classes", built + "/classes"));
        path.addAll(dependencies(module));
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> jar.contains("junit-platform-launcher"))
                .forEach(path::add);
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-ea"));
        command.addAll(List.of(System.getProperty("heavy.compiler").split(" ", -1)));
        if (Runtime.version().feature() >= 23) {
            command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        }
        if (System.getenv("EARSHOT_HUGE_PAGES") != null) {
            command.add("-XX:+UseTransparentHugePages");
        }
        command.addAll(List.of("-XX:+UseSerialGC", "-Dearshot.test.full=true", "-Dbasedir=" + base));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, path), WorkerMain.class.getName()));
        ProcessBuilder jvm = new ProcessBuilder(command).directory(base.toFile());
        // a test then fails if it lacks a program, such as cvc5, and does not pass with fewer checks
        jvm.environment().put("CI", "true");
        // with it, the scripts would test another archive than that of these sources
        jvm.environment().remove("EARSHOT_ARCHIVE");
        return jvm;
    }
}
