package dev.earshot.runtime.experiment;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.latency.DelayFile;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.loading.StaleClasses;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Parses network models and policies. A user's own is written as {@code class:} and the name of a class with a
 * no-argument constructor.
 */
public final class Models {
    static final String DELAYS =
            "none, 5ms, uniform(1ms, 9ms), exponential(1ms, mean 4ms), log-normal(median 5ms, sigma 0.5),"
                    + " pareto(scale 1ms, shape 1.5), measured(FILE, ms), matrix(FILE, ms), matrix(FILE, ms, sigma 0.3), matrix(FILE, ms, round trip, places NAMES),"
                    + " lan, regions, or class: and the name of a class that implements Delay";
    static final String LOSSES = "a probability from 0 to 1, bursts(0.1, length 5), or gilbert-elliott(to-bad 0.01,"
            + " to-good 0.2, good 0, bad 0.8)";
    static final String TIMEOUTS =
            Policies.TIMEOUTS + ", or class: and the name of a class that implements TimeoutPolicy";

    private static final String CLASS = "class:";

    private final ClassLoader classes;
    private final Path directory;
    private final DelayFiles files;

    /**
     * With the classes that this loader finds.
     *
     * @param directory the base of relative file paths
     */
    public Models(ClassLoader classes, Path directory) {
        this.classes = classes;
        this.directory = directory;
        this.files = new DelayFiles(directory);
    }

    /** Where classes are looked for. */
    public ClassLoader classes() {
        return classes;
    }

    /** What paths are relative to. */
    public Path directory() {
        return directory;
    }

    /** How long messages take among n. */
    Links links(String text, int n) {
        if (text.equals("none")) {
            return Links.NONE;
        } else if (text.equals("lan")) {
            return Links.lan();
        } else if (text.equals("regions")) {
            return Links.threeRegions();
        } else if (DelayFile.isNamedBy(text)) {
            return files.reading(text, n).links();
        }
        return Links.all(delay(text));
    }

    /** How long a sync takes in a group of n; empty if there is no journal. */
    Optional<Delay> sync(String text, int n) {
        if (text.equals("none")) {
            return Optional.empty();
        } else if (List.of("lan", "regions", "matrix")
                .contains(NamedValues.of(text).name())) {
            throw new IllegalArgumentException("that is a network, and a sync takes a time");
        }
        return Optional.of(links(text, n).between(0, 0));
    }

    /** The same classes and folder, with no file read yet. */
    Models afresh() {
        return new Models(classes, directory);
    }

    /** What was read from the file that a parsed text names, for a group of n; empty if it names none. */
    Optional<String> summary(String text, int n) {
        return DelayFile.isNamedBy(text) ? Optional.of(files.summary(text, n)) : Optional.empty();
    }

    private Delay delay(String text) {
        Optional<Delay> own = own(text, Delay.class);
        if (own.isPresent()) {
            return random -> nanos(text, own.get(), random);
        }
        NamedValues call = NamedValues.of(text);
        if (call.is("constant", 1)) {
            return Delay.of(call.span(0, "delay"));
        } else if (call.is("uniform", 2)) {
            return Delay.uniform(call.span(0, "least"), call.span(1, "most"));
        } else if (call.is("exponential", 2)) {
            return Delay.exponential(call.span(0, "least"), call.span(1, "mean"));
        } else if (call.is("log-normal", 2)) {
            return Delay.logNormal(call.span(0, "median"), call.number(1, "sigma"));
        } else if (call.is("pareto", 2)) {
            return Delay.pareto(call.span(0, "scale"), call.number(1, "shape"));
        }
        return Delay.of(NamedValues.plain(text));
    }

    /** An exception from a user's delay is blamed neither on the algorithm nor on Earshot. */
    private static long nanos(String text, Delay own, RandomGenerator random) {
        try {
            return own.nanos(random);
        } catch (Throwable thrown) {
            throw new RefusedException("the delay " + text + " threw "
                    + thrown.getClass().getSimpleName() + ": " + ProtocolException.message(thrown)
                    + StaleClasses.advice(thrown)
                    + "; it is to give a number of nanoseconds for every message");
        }
    }

    TimeoutPolicy timeout(String text) {
        Optional<TimeoutPolicy> own = own(text, TimeoutPolicy.class);
        if (own.isPresent()) {
            return own.get();
        }
        return Policies.timeout(text);
    }

    /** Whether the text names a user's class. */
    static boolean namesClass(String text) {
        return text.startsWith(CLASS);
    }

    /** The hash of the file or user class that a parsed text names; empty if it names neither. */
    Optional<String> identity(String text) {
        if (text.startsWith(CLASS)) {
            return own(text, Object.class).map(Object::getClass).map(CodeIdentity::of);
        }
        return DelayFile.isNamedBy(text) ? Optional.of(files.identity(text)) : Optional.empty();
    }

    private <T> Optional<T> own(String text, Class<T> wanted) {
        if (!text.startsWith(CLASS)) {
            return Optional.empty();
        }
        String name = text.substring(CLASS.length()).strip();
        try {
            Class<?> type = Class.forName(name, true, classes);
            if (!wanted.isAssignableFrom(type)) {
                throw new IllegalArgumentException(name + " does not implement " + wanted.getName());
            }
            return Optional.of(wanted.cast(type.getConstructor().newInstance()));
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("there is no class " + name + " on the class path", e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalArgumentException(
                    StaleClasses.explain("class " + name, e)
                            .orElse(name
                                    + " cannot be made; it is to be public with a public constructor without parameters: "
                                    + e),
                    e);
        }
    }
}
