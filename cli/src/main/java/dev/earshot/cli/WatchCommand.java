package dev.earshot.cli;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies again whenever class files have changed. */
@picocli.CommandLine.Command(
        name = "watch",
        description = {
            "Verify each PROTOCOL, and again whenever class files on --classpath have changed, until Ctrl-C.",
            "What a change does not touch is not proved again. Compile as you always do: by an editor, or a build."
        })
final class WatchCommand implements Command {
    private static final long PAUSE_MILLIS = 100;

    @Parameters(arity = "1..*", paramLabel = "PROTOCOL", description = "Classes on --classpath.")
    List<String> names;

    @Mixin
    ClassPathOption classPath;

    @Option(names = "--quick", description = "Only look for mistakes, among few processes, and prove nothing.")
    boolean quick;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) throws InterruptedException {
        List<Path> places = classPath.places(console);
        if (places.isEmpty()) {
            throw new InputException("there is nothing to watch; name the folder of your class files with --classpath");
        }
        // a jar that was replaced is to be read anew
        URLConnection.setDefaultUseCaches("jar", false);
        List<String> verify = new ArrayList<>(List.of("verify"));
        verify.addAll(names);
        verify.addAll(classPath.given());
        if (quick) {
            verify.add("--quick");
        }
        while (true) {
            Map<Path, String> verified = settled(places);
            Shell.run(console, verify.toArray(String[]::new));
            console.err().println("waiting for class files to change; Ctrl-C ends");
            while (files(places).equals(verified)) {
                Thread.sleep(PAUSE_MILLIS);
            }
            console.err().println("class files have changed");
        }
    }

    /** The files, once nobody writes them any more. */
    private static Map<Path, String> settled(List<Path> places) throws InterruptedException {
        Map<Path, String> before = Map.of();
        Map<Path, String> now = files(places);
        while (!now.equals(before)) {
            Thread.sleep(PAUSE_MILLIS);
            before = now;
            now = files(places);
        }
        return now;
    }

    /** When each file was last written, and how long it is. */
    private static Map<Path, String> files(List<Path> places) {
        Map<Path, String> files = new TreeMap<>();
        for (Path place : places) {
            try (Stream<Path> all = Files.walk(place)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    files.put(file, Files.getLastModifiedTime(file) + " " + Files.size(file));
                }
            } catch (IOException | UncheckedIOException e) {
                // a build is deleting them: that is a change, and another one follows
                files.put(place, "being written");
            }
        }
        return files;
    }
}
