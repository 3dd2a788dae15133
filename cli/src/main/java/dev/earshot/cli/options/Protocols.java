package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.sources.SourceFile;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.loading.OmittedRounds;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.bytecode.order.HashOrderCheck;
import dev.earshot.verifier.report.launch.LauncherScript;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The algorithms that can be named. */
public final class Protocols {
    private Protocols() {}

    /**
     * The names given, each once, after those of the whole catalogue if all are wanted.
     *
     * @throws InputException if there is none, or a class path or a project of which no class is named
     */
    public static Set<String> chosen(List<String> names, boolean all, ClassPathOption path, Console console) {
        if (names.isEmpty() && path.text != null) {
            throw new InputException("nothing on --classpath " + path.text + " is named; "
                    + (all ? "--all is what earshot list prints: " : "")
                    + "name your own classes, as in dev.you.Algorithm");
        }
        if (names.isEmpty() && all && path.isInProject(console)) {
            throw new InputException("--all is what earshot list prints, and checks no algorithm of this project; name"
                    + " yours, as in dev.you.Algorithm, or run the build, which proves them all");
        }
        Set<String> chosen = new LinkedHashSet<>();
        for (Entry entry : all ? Catalog.entries() : List.<Entry>of()) {
            // a simple name could mean another class of the path
            chosen.add(entry.type().getName());
        }
        chosen.addAll(names);
        if (chosen.isEmpty()) {
            throw new InputException("no algorithm is given; name one that earshot list prints, or say --all");
        }
        return chosen;
    }

    /**
     * The class of the algorithm with this name: that of a source file, or the class of that full name, else the one on the path with that simple name, else the one of the catalogue.
     *
     * @throws InputException if there is none, or several on the path
     */
    public static Class<?> find(String name, ClassPath path) {
        if (SourceFile.isNamedBy(name) && path.find(name).isEmpty()) {
            return path.find(path.protocolIn(name)).orElseThrow();
        }
        Optional<Class<?>> own = path.find(name).or(() -> bySimpleName(name, path));
        if (own.isPresent()) {
            return own.get();
        }
        path.checkMissing(name);
        return Catalog.find(name)
                .flatMap(entry -> path.find(entry.type().getName()))
                .orElseThrow(() -> new InputException("unknown algorithm '" + name + "'"
                        + Nearest.question(
                                name,
                                candidates(name, path),
                                path.toString().isEmpty()
                                        ? "see " + earshot() + " list, or name a .java file, or a class on --classpath"
                                        : "there is no such class on --classpath " + path
                                                + " either; give its full name, as in dev.you.Algorithm")));
    }

    /** A protocol's name in a study or a group file. A source lies beside that file or in the working directory. */
    public static String namedIn(Path file, String name, Console console) {
        if (!SourceFile.isNamedBy(name)) {
            return name;
        }
        try {
            Path written = Path.of(name.replace('\\', '/'));
            Path beside = file.resolveSibling(written);
            return (Files.exists(console.resolve(beside)) ? beside : written).toString();
        } catch (InvalidPathException e) {
            throw CodeLocation.unreadableSource(name);
        }
    }

    /** The names that a mistyped one may stand for: those of the catalogue, and the user's in the form that was typed. */
    private static List<String> candidates(String typed, ClassPath path) {
        Stream<String> own =
                path.protocols().stream().map(name -> typed.contains(".") ? name : ProtocolScanner.simpleName(name));
        return Stream.concat(own, Catalog.names().stream()).distinct().toList();
    }

    private static String earshot() {
        return ShellWords.quoted(LauncherScript.command().orElse("earshot"));
    }

    private static Optional<Class<?>> bySimpleName(String name, ClassPath path) {
        if (name.contains(".")) {
            return Optional.empty();
        }
        List<Class<?>> own = path.named(name).stream()
                .flatMap(found -> path.find(found.name()).stream())
                .filter(type -> Catalog.entries().stream().noneMatch(entry -> entry.type() == type))
                .toList();
        if (own.size() > 1) {
            throw new InputException("'" + name + "' is the name of " + own.size() + " classes on --classpath " + path
                    + "; give one of their full names: "
                    + String.join(", ", own.stream().map(Class::getName).toList()));
        }
        return own.stream().findFirst();
    }

    /** The parameters that the catalogue gives the class in a group of n; none if the class is not of the catalogue. */
    static Map<String, Integer> defaults(Class<?> type, int n) {
        return Catalog.entries().stream()
                .filter(entry -> entry.type() == type)
                .findFirst()
                .map(entry -> new LinkedHashMap<>(entry.defaults(n)))
                .orElseGet(LinkedHashMap::new);
    }

    /**
     * The algorithm of a class for a group of n, for a command that checks its claims.
     *
     * @throws InputException if its parameters do not fit, or a class that it uses cannot be loaded
     * @throws dev.earshot.specs.ProtocolException if it breaks a rule of the model, or some claims would not be checked
     */
    public static Protocol<?> make(Class<?> type, Map<String, Integer> parameters, int n) {
        return requireGroup(make(type, parameters), n);
    }

    /**
     * The same for groups for which its parameters are allowed.
     *
     * @throws InputException if a class that it uses cannot be loaded
     * @throws dev.earshot.specs.ProtocolException if it breaks a rule of the model, or some claims would not be checked
     */
    public static Protocol<?> make(Class<?> type, Map<String, Integer> parameters) {
        Protocol<?> protocol = load(type, parameters);
        UncheckedClaims.refuse(protocol);
        return protocol;
    }

    /** Like {@link #make(Class, Map, int)}, whatever claims are missing: to deploy it, or to open what it has stored. */
    public static Protocol<?> load(Class<?> type, Map<String, Integer> parameters, int n) {
        return requireGroup(load(type, parameters), n);
    }

    /** Like {@link #make(Class, Map)}, whatever claims are missing. */
    public static Protocol<?> load(Class<?> type, Map<String, Integer> parameters) {
        return linked(type, () -> Protocol.of(type, parameters));
    }

    private static Protocol<?> requireGroup(Protocol<?> protocol, int n) {
        protocol.brokenConstraint(n).ifPresent(broken -> {
            throw new InputException(protocol.name() + " cannot run in this group: it requires " + broken
                    + "; choose another number of processes or other parameters");
        });
        return protocol;
    }

    /**
     * The result of code that uses the class.
     *
     * @throws InputException if a class that it uses cannot be loaded
     */
    static <T> T linked(Class<?> type, Supplier<T> use) {
        try {
            return use.get();
        } catch (LinkageError e) {
            throw new InputException(
                    "class " + type.getName() + " cannot be used: " + e
                            + "; put the classes that it uses on --classpath",
                    e);
        }
    }

    /** Lists on standard error what the specification of a user's algorithm leaves out. */
    public static void noteLeftOut(Protocol<?> protocol, Console console) {
        if (!ClassOrigin.isOfCatalogue(protocol.type())) {
            ClaimMessages.leftOut(protocol).ifPresent(note -> console.err().println("note: " + note));
        }
    }

    /**
     * Warns on standard error if a user's algorithm omits a round.
     *
     * @throws InputException if it is seen to run differently in another JVM
     */
    public static void checkRuns(Protocol<?> protocol, Console console) {
        // a revision may say that the code has side effects
        RoundProcess.Revision revision = protocol.type().getAnnotation(RoundProcess.Revision.class);
        if (ClassOrigin.isOfCatalogue(protocol.type()) || (revision != null && !revision.compareBehaviour())) {
            return;
        }
        try {
            HashOrderCheck.dependence(protocol).ifPresent(dependence -> {
                throw new InputException(dependence);
            });
        } catch (HashOrderCheck.Untested e) {
            console.err().println("warning: " + e.getMessage());
        }
        OmittedRounds.of(protocol.type(), protocol.rounds())
                .forEach(warning -> console.err().println("warning: " + warning));
    }

    /** The first members of all data about an algorithm: which one it is, the hash of its class files, and their origin. */
    public static Map<String, Object> named(Protocol<?> protocol) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("protocol", protocol.type().getName());
        data.put(AnswerFormat.CLASSES, protocol.identity());
        data.put(AnswerFormat.ORIGIN, protocol.origin());
        data.put("parameters", protocol.parameters());
        return data;
    }

    /**
     * The class of a protocol that is to be read as logic.
     *
     * @throws InputException if there is none, or the catalogue says why it has no proof
     */
    public static Class<?> findProvable(String name, ClassPath path) {
        Class<?> type = find(name, path);
        for (Entry entry : Catalog.entries()) {
            if (entry.type() == type && entry.unproved().isPresent()) {
                throw new InputException(entry.name() + " is explored and not proved: "
                        + entry.unproved().get() + "; try " + earshot() + " sample " + entry.name()
                        + " --n 4, or explore it as docs/protocols/" + entry.name() + ".md shows");
            }
        }
        return type;
    }
}
