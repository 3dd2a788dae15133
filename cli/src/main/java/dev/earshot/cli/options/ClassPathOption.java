package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.verifier.report.launch.LauncherScript;
import dev.earshot.verifier.report.launch.ShellWords;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Where the operator's own classes are. */
public final class ClassPathOption {
    @Option(names = "--classpath", paramLabel = "PATH", description = "Jars and folders with your compiled classes.")
    String text;

    /** For the Maven plugin, whose modules share one JVM and its system properties. */
    @Option(names = "--launcher", hidden = true, description = "The word with which printed commands begin.")
    String launcher;

    /**
     * The classes, Earshot's own included.
     *
     * @throws InputException if there is nothing at a place that the option names
     */
    public ClassPath get(Console console) {
        return effective().map(path -> ClassPath.of(path, console)).orElseGet(ClassPath::empty);
    }

    /** The places that it names; none if it was not given. */
    public List<Path> places(Console console) {
        get(console);
        return effective().stream()
                .flatMap(path -> Stream.of(path.split(File.pathSeparator)))
                .map(place -> console.resolve(Path.of(place)))
                .toList();
    }

    /** The option as it was given. */
    public List<String> given() {
        return text == null ? List.of() : List.of("--classpath", text);
    }

    /** The command that replays a file, as typed into a shell. */
    public String replaying(Path file) {
        String name = file.toString();
        // else it would be read as an option
        return command(List.of("replay", name.startsWith("-") ? "./" + name : name));
    }

    /** The command with these arguments and this class path, as typed into a shell. */
    public String command(List<String> arguments) {
        return command(arguments, given());
    }

    String command(List<String> arguments, List<String> path) {
        List<String> words = new ArrayList<>();
        words.add(launcher != null ? launcher : LauncherScript.command().orElse("./earshot"));
        words.addAll(arguments);
        words.addAll(path);
        return ShellWords.line(words);
    }

    /** The path as it was given, else that of the project whose script started the command. */
    Optional<String> effective() {
        return Optional.ofNullable(text).or(LauncherScript::classPath);
    }
}
