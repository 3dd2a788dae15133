package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.specs.lockstep.Protocol;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Which algorithm, with which parameters. */
public final class ProtocolOptions {
    @Parameters(paramLabel = "ALGORITHM", description = "A .java file, a class of yours, or a name from the catalogue.")
    String name;

    @Mixin
    public ClassPathOption classPath;

    @Mixin
    ParameterOption parameters;

    /** The algorithm's name, as it was given. */
    public String name() {
        return name;
    }

    /**
     * The algorithm for a group of n.
     *
     * @throws InputException if there is none, or its parameters do not allow such a group
     */
    public Protocol<?> load(Console console, int n) {
        Protocol<?> protocol = make(console, n);
        Protocols.noteLeftOut(protocol, console);
        Protocols.checkRuns(protocol, console);
        return protocol;
    }

    /** The same without the checks that execute the algorithm. */
    public Protocol<?> make(Console console, int n) {
        Class<?> type = Protocols.find(name, classPath.get(console, name));
        return Protocols.make(type, parameters.values(type, n), n);
    }
}
