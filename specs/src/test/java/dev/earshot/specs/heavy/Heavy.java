package dev.earshot.specs.heavy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The main class of {@code .ci/heavy}, which compiles the tests and starts it in the project's root. */
final class Heavy {
    private static final Path FOLDER = Path.of("target", "heavy");

    private Heavy() {}

    public static void main(String[] arguments) throws Exception {
        try {
            System.exit(run(new Options(arguments)));
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(3);
        }
    }

    private static int run(Options options) throws Exception {
        Run run = new Run(Files.createDirectories(FOLDER), System.getProperty("heavy.revision"), options, System.out);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            run.stop();
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        }));
        List<HeavyPart> all = new ArrayList<>();
        for (String module : modules()) {
            all.addAll(parts(module));
        }
        Slices slices = new Slices(Path.of(".ci", "heavy-times.tsv"));
        List<HeavyPart> selected = options.select(all, slices);
        if (options.minutes > 0) {
            selected = fitting(selected, slices, options);
        }
        if (!options.status) {
            run.execute(selected, Heavy::jvm);
        }
        if (options.saveTimes) {
            slices.save(all, run.results);
        }
        return run.summarise(selected);
    }

    private static List<HeavyPart> fitting(List<HeavyPart> parts, Slices times, Options options)
            throws IOException, InterruptedException {
        Path root = Path.of("").toAbsolutePath();
        String base = options.base.orElse(System.getProperty("heavy.release"));
        int turn = options.turn.orElse(Integer.getInteger("heavy.commits"));
        List<Concern> concerns = Concern.of(
                ChangedFiles.since(base, root),
                parts,
                new PackageUses(root, modules()),
                Files.readAllLines(Path.of(".ci", "heavy-covers.tsv")));
        Selection selection = new Selection(parts, concerns, times, options.budget(), turn);
        System.out.println("selecting with --minutes " + options.minutes + " --base " + base + " --turn " + turn);
        selection.print(System.out);
        if (selection.parts().isEmpty()) {
            throw new IllegalArgumentException("no heavy test fits into the time; raise --minutes");
        }
        return selection.parts();
    }

    private static List<String> modules() {
        return List.of(System.getProperty("heavy.modules").split(",", -1));
    }

    private static List<HeavyPart> parts(String module) throws IOException, InterruptedException {
        Path list = FOLDER.resolve(module.replace('/', '-') + ".parts").toAbsolutePath();
        if (!Files.exists(list)) {
            ProcessBuilder lister = jvm(module).inheritIO();
            lister.command().addAll(List.of("target/test-classes", list.toString()));
            if (lister.start().waitFor() != 0 || Files.size(list) == 0) {
                throw new IOException("the heavy tests of " + module + " cannot be listed");
            }
        }
        return Files.readAllLines(list).stream()
                .map(line -> line.split("\t", -1))
                .map(cells -> new HeavyPart(module, cells[0], cells[1]))
                .toList();
    }

    /** A JVM like that of Surefire with {@code -Pheavy}. */
    private static ProcessBuilder jvm(String module) throws IOException {
        Path base = Path.of(module).toAbsolutePath();
        List<String> path = new ArrayList<>(List.of(
                base + "/target/test-classes",
                base + "/target/classes",
                Files.readString(base.resolve("target/heavy.classpath")).strip()));
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> jar.contains("junit-platform-launcher"))
                .forEach(path::add);
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-ea"));
        command.addAll(List.of(System.getProperty("heavy.compiler").split(" ", -1)));
        if (Runtime.version().feature() >= 23) {
            command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        }
        command.addAll(List.of("-XX:+UseSerialGC", "-Dearshot.test.full=true", "-Dbasedir=" + base));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, path), WorkerMain.class.getName()));
        return new ProcessBuilder(command).directory(base.toFile());
    }
}
