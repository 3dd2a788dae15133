package dev.earshot.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The TLA+ tools, from the class path in a variable. They are no dependency of the build. */
final class Tlc {
    static final String VARIABLE = "EARSHOT_TLC";

    private static final Pattern STATES = Pattern.compile("(?m)^\\d+ states generated, (\\d+) distinct states found");

    /** What a run has printed. */
    record Output(String text) {
        boolean hasNoError() {
            return text.contains("No error has been found");
        }

        /** An error of evaluation is none. */
        boolean hasViolation() {
            return Pattern.compile("(Invariant|Action property|The invariant of) \\w+ is (violated|equal to FALSE)")
                    .matcher(text)
                    .find();
        }

        long states() {
            Matcher states = STATES.matcher(text);
            assertThat(hasNoError() && states.find()).as(text).isTrue();
            return Long.parseLong(states.group(1));
        }
    }

    private final Path folder;
    private final URL[] classPath;
    private final URLClassLoader parser;

    Tlc(Path folder) throws IOException {
        this.folder = folder;
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getenv(VARIABLE).split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        this.classPath = urls.toArray(URL[]::new);
        this.parser = loader();
        // without this file in the home folder, TLC looks for a host to which it can report its use
        Files.writeString(Files.createDirectories(folder.resolve(".tlaplus")).resolve("esc.txt"), "NO_STATISTICS\n");
    }

    private URLClassLoader loader() {
        return new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader());
    }

    private Path written(Map<String, String> files) throws IOException {
        Path place = Files.createTempDirectory(folder, "modules");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(place.resolve(file.getKey()), file.getValue());
        }
        return place;
    }

    /** What the parser objects to in this module and those that it extends; empty if it accepts them. */
    String errors(Map<String, String> files, String module) throws IOException, ReflectiveOperationException {
        Path place = written(files);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = redirect(parser, printed);
        Class<?> specification = parser.loadClass("tla2sany.modanalyzer.SpecObj");
        Object parsed = specification
                .getConstructor(String.class, parser.loadClass("util.FilenameToStream"))
                .newInstance(module + ".tla", resolver(parser, place));
        parser.loadClass("tla2sany.drivers.SANY")
                .getMethod("frontEndMain", specification, String.class, PrintStream.class)
                .invoke(null, parsed, module + ".tla", out);
        boolean isAccepted =
                specification.getMethod("getErrorLevel").invoke(parsed).equals(0);
        return isAccepted ? "" : withoutProgress(printed);
    }

    /** Checks the module with one worker. TLC keeps its state in static fields, so each run has classes of its own. */
    Output check(Map<String, String> files, String module, String configuration)
            throws IOException, ReflectiveOperationException {
        Path place = written(files);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        String home = System.setProperty("user.home", folder.toString());
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = loader()) {
            Thread.currentThread().setContextClassLoader(loader);
            Class.forName("util.ExecutionStatisticsCollector", true, loader);
            redirect(loader, printed);
            Class<?> type = loader.loadClass("tlc2.TLC");
            Object tlc = type.getConstructor().newInstance();
            String[] arguments = {
                "-workers",
                "1",
                "-fpmem",
                "0.01",
                "-metadir",
                place.resolve("states").toString(),
                "-noGenerateSpecTE",
                "-config",
                place.resolve(configuration + ".cfg").toString(),
                place.resolve(module).toString()
            };
            type.getMethod("handleParameters", String[].class).invoke(tlc, (Object) arguments);
            type.getMethod("setResolver", loader.loadClass("util.FilenameToStream"))
                    .invoke(tlc, resolver(loader, place));
            type.getMethod("process").invoke(tlc);
        } finally {
            Thread.currentThread().setContextClassLoader(context);
            System.setProperty("user.home", home);
        }
        return new Output(withoutProgress(printed));
    }

    private static String withoutProgress(ByteArrayOutputStream printed) {
        return printed.toString(StandardCharsets.UTF_8).replaceAll("(?m)^(Parsing|Semantic proc|Linting).*\\R", "");
    }

    private static Object resolver(ClassLoader loader, Path place) throws ReflectiveOperationException {
        return loader.loadClass("util.SimpleFilenameToStream")
                .getConstructor(String.class)
                .newInstance(place.toString());
    }

    private static PrintStream redirect(ClassLoader loader, ByteArrayOutputStream printed)
            throws ReflectiveOperationException {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        loader.loadClass("util.ToolIO").getField("out").set(null, out);
        loader.loadClass("util.ToolIO").getField("err").set(null, out);
        return out;
    }
}
