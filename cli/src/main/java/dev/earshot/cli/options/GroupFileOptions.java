package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A group on several machines, by its file. */
public final class GroupFileOptions {
    @Parameters(index = "0", paramLabel = "GROUP", description = "The file of the group, in HOCON.")
    Path file;

    @Mixin
    public InsecureOption insecure;

    @Mixin
    ClassPathOption classPath;

    /** What the file says. */
    public GroupConfig read(Console console) {
        return read(console, file);
    }

    /** What a group file says; warnings go to stderr. */
    public static GroupConfig read(Console console, Path file) {
        return GroupConfig.read(console.resolve(file), warning -> console.err().println("warning: " + warning));
    }

    /** The classes of the option, or else those of the file. */
    public ClassPath classes(Console console, GroupConfig group) {
        classPath.defaultTo(group.code().classPath());
        return classPath.get(console);
    }

    /** The same, with the source that the file names as its protocol, if it names one. */
    public ClassPath classesWithProtocol(Console console, GroupConfig group) {
        classPath.including(console, protocolOfFile(console, group).stream().toList());
        return classes(console, group);
    }

    private Optional<String> protocolOfFile(Console console, GroupConfig group) {
        return group.code().protocol().map(name -> Protocols.namedIn(file, name, console));
    }

    /** The command with these arguments and the classes of the group, as typed into a shell. */
    public String command(Console console, GroupConfig group, List<String> arguments) {
        String path = classes(console, group).toString();
        return classPath.command(arguments, path.isEmpty() ? List.of() : List.of("--classpath", path));
    }

    /** The algorithm of the file. */
    public Protocol<?> protocol(Console console, GroupConfig group) {
        return protocol(console, group, null);
    }

    /** The algorithm with this name, or that of the file if the name is null. */
    public Protocol<?> protocol(Console console, GroupConfig group, String name) {
        String chosen = Optional.ofNullable(name)
                .or(() -> protocolOfFile(console, group))
                .orElseThrow(() ->
                        new InputException(file + " names no algorithm; add a line such as protocol = LastVoting"));
        classPath.including(console, List.of(chosen));
        Class<?> type = Protocols.find(chosen, classes(console, group));
        List<String> parameters = group.code().parameters().entrySet().stream()
                .map(Object::toString)
                .toList();
        return Protocols.load(type, new ParameterOption(parameters).values(type, group.n()), group.n());
    }
}
