package dev.earshot.cli.deploy;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.runtime.codec.Bytes;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.journal.JournalCodecs;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Looks for the classes that one journal names, and remembers what it found. */
@NullMarked
final class JournalClassFinder {
    private final ClassPath path;
    private final @Nullable String protocolOption;
    private final @Nullable String valuesOption;

    private List<String> fields = List.of();
    private Optional<String> difference = Optional.empty();
    private Optional<String> note = Optional.empty();

    /**
     * @throws InputException if an option names no class
     */
    JournalClassFinder(ClassPath path, @Nullable String protocol, @Nullable String values) {
        this.path = path;
        this.protocolOption = protocol;
        this.valuesOption = values;
        if (protocol != null) {
            Protocols.find(protocol, path);
        }
        if (values != null && named(values).isEmpty()) {
            throw new InputException("--values: there is no class " + values
                    + "; give its full name, as in dev.you.Order or dev.you.Shop$Order, and --classpath");
        }
    }

    /** The codecs for a journal with this identity; empty if its classes are missing or cannot read it. */
    Optional<JournalCodecs> codecs(Identity stored) {
        Map<String, String> entries = stored.entries();
        String name = entries.getOrDefault("algorithm", "");
        Class<?> type;
        try {
            type = Protocols.find(protocolOption == null ? name : protocolOption, path);
        } catch (InputException e) {
            note = Optional.of("needs the class " + name + " to show states and results; give --classpath, and"
                    + " --protocol if the name is ambiguous");
            return Optional.empty();
        }
        String values = entries.getOrDefault("values", "");
        Optional<Class<?>> found = values(values, type);
        if (found.isEmpty()) {
            note = Optional.of(
                    "needs the class " + values + " to show states and results; give --classpath and --values");
            return Optional.empty();
        }
        try {
            return compared(stored, type, found.get());
        } catch (InputException | ProtocolException | NumberFormatException e) {
            difference = Optional.of(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private Optional<JournalCodecs> compared(Identity stored, Class<?> type, Class<?> values) {
        Map<String, String> entries = stored.entries();
        int n = Integer.parseInt(entries.getOrDefault("n", ""));
        int groups = Integer.parseInt(entries.getOrDefault("groups", ""));
        List<String> parameters = Stream.of(
                        entries.getOrDefault("parameters", "").split(", "))
                .filter(it -> !it.isEmpty())
                .toList();
        Protocol<?> protocol = Protocols.load(type, new ParameterOption(parameters).values(type, n), n);
        Identity here = Identity.of(entries.getOrDefault("group", ""), n, groups, protocol, values);
        difference = here.difference(stored);
        // a member would refuse other instructions, but they read the values alike
        if (here.differenceForReader(stored).isPresent()) {
            return Optional.empty();
        }
        note = difference.isEmpty() ? here.note(stored) : Optional.empty();
        fields = protocol.fields().names();
        return Optional.of(JournalCodecs.of(protocol, values));
    }

    private Optional<Class<?>> named(String name) {
        return path.find(name).or(() -> path.find("java.lang." + name));
    }

    /** A journal has only the simple name, so this looks in the usual places. */
    private Optional<Class<?>> values(String name, Class<?> protocol) {
        if (valuesOption != null) {
            return named(valuesOption);
        }
        if (name.isEmpty()) {
            return Optional.of(Integer.class);
        }
        String beside = protocol.getPackageName().isEmpty() ? "" : protocol.getPackageName() + ".";
        return Stream.of(
                        protocol.getName() + "$",
                        beside,
                        "java.lang.",
                        "java.math.",
                        Bytes.class.getPackageName() + ".",
                        Pid.class.getPackageName() + ".")
                .flatMap(prefix -> path.find(prefix + name).stream())
                .findFirst();
    }

    /** The names of the fields of a state. */
    List<String> fields() {
        return fields;
    }

    /** Why a member with the classes that were found would refuse the journal. */
    Optional<String> difference() {
        return difference;
    }

    /** What else there is to say of the classes, continuing "the journal ". */
    Optional<String> note() {
        return note;
    }
}
