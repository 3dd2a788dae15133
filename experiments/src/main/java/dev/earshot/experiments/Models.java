package dev.earshot.experiments;

import dev.earshot.experiments.latency.DelayFile;
import dev.earshot.experiments.latency.DelayFileRules;
import dev.earshot.experiments.latency.DelayTrait;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.faults.MessageLoss;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.monitor.CheckedCuts;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.notation.UnboundLabelException;
import dev.earshot.runtime.notation.UserClass;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Parses network models and policies. A user's own is written as {@code class:} and the name of a class with the
 * arguments of its constructor.
 */
public final class Models {
    static final String DELAYS =
            "none, 5ms, uniform(1ms, 9ms), exponential(1ms, mean 4ms), log-normal(median 5ms, sigma 0.5),"
                    + " normal(mean 5ms, deviation 1ms), correlated(mean 5ms, deviation 1ms, correlation 0.9),"
                    + " pareto(scale 1ms, shape 1.5), measured(FILE, ms), trace(FILE, ms, time COLUMN), trace(FILE, ms, every 100ms), matrix(FILE, ms), matrix(FILE, ms, sigma 0.3), matrix(FILE, ms, round trip, places NAMES),"
                    + " lan, regions, 5ms + p0 -> p1 50ms, or class: and the name of a class that implements Delay";
    static final String LOSSES = "a probability from 0 to 1, bursts(0.1, length 5), gilbert-elliott(to-bad 0.01,"
            + " to-good 0.2, good 0, bad 0.8), or class: and the name of a class that implements MessageLoss";
    static final String TIMEOUTS = Policies.TIMEOUTS
            + ", elastic(100ms, factor 2, cap 2s), random(150ms, 300ms), or class: and the name of a class that implements TimeoutPolicy"
            + "; 50ms + p0 10ms gives p0 its own";

    /** The built-in models whose tails are longer than an exponential one. */
    private static final Set<String> LONG_TAILED = Set.of("log-normal", "pareto", "lan", "regions");

    private final ClassLoader classes;
    private final List<Path> directories;
    private final DelayFiles files;

    // One model for each text, so that a link keeps its state when the rest of the network changes.
    private final Map<String, Delay> delays;
    private final Map<String, Function<Context, MessageLoss>> losses;

    private final Map<Class<?>, LoadedContent> hashes;
    private final Consumer<LoadedContent> loaded;
    private final CheckedCuts checked;

    /**
     * With the classes that this loader finds.
     *
     * @param directory the base of relative file paths
     */
    public Models(ClassLoader classes, Path directory) {
        this(classes, List.of(directory), DelayFileRules.NEW_STUDY);
    }

    /** The same, with delay files from the first folder that has them. */
    public Models(ClassLoader classes, List<Path> directories) {
        this(classes, directories, DelayFileRules.NEW_STUDY);
    }

    /** The same, with these rules for delay files. */
    public Models(ClassLoader classes, List<Path> directories, DelayFileRules rules) {
        this(classes, directories, rules, new CheckedCuts());
    }

    private Models(ClassLoader classes, List<Path> directories, DelayFileRules rules, CheckedCuts checked) {
        this.checked = checked;
        this.classes = classes;
        this.directories = List.copyOf(directories);
        this.files = new DelayFiles(this.directories, rules);
        this.delays = new ConcurrentHashMap<>();
        this.losses = new ConcurrentHashMap<>();
        this.hashes = new ConcurrentHashMap<>();
        this.loaded = content -> {};
    }

    private Models(Models shared, Consumer<LoadedContent> loaded) {
        this.classes = shared.classes;
        this.directories = shared.directories;
        this.files = shared.files;
        this.delays = shared.delays;
        this.losses = shared.losses;
        this.hashes = shared.hashes;
        this.checked = shared.checked;
        this.loaded = loaded;
    }

    /** The same models, which hand over each class and file whenever a text uses it. */
    Models recordingTo(Consumer<LoadedContent> taker) {
        return new Models(this, taker);
    }

    /** What the monitor has checked in all settings with these models. */
    CheckedCuts checked() {
        return checked;
    }

    /** Where classes are looked for. */
    public ClassLoader classes() {
        return classes;
    }

    /** What paths are relative to. */
    public List<Path> directories() {
        return directories;
    }

    /** How long messages take among n. A file with lost probes needs a setting that is lossy, or an option. */
    Links links(String text, int n, boolean isLossy) {
        return LinkNotation.delays(text, n, model -> everywhere(model, n, isLossy));
    }

    private Links everywhere(String text, int n, boolean isLossy) {
        if (text.equals("none")) {
            return Links.NONE;
        } else if (text.equals("lan")) {
            return Links.lan();
        } else if (text.equals("regions")) {
            return Links.threeRegions();
        } else if (DelayFile.isNamedBy(text)) {
            Links links = files.links(text, n, isLossy);
            loaded.accept(files.loaded(text, n));
            return links;
        } else if (UserClass.isNamedBy(text)) {
            return own(text, Delay.class)
                    .map(type -> Links.all(delays.computeIfAbsent(text, any -> UserClassAdapters.delay(type))))
                    .orElse(Links.NONE);
        }
        return Links.all(delays.computeIfAbsent(text, Models::delay));
    }

    /** The traits of one model of delays, which need neither its class nor its file. */
    static Set<DelayTrait> traits(String model) {
        if (DelayFile.isNamedBy(model)) {
            return DelayFile.traits(model);
        }
        return UserClass.isNamedBy(model)
                        || LONG_TAILED.contains(NamedValues.of(model).name())
                ? Set.of(DelayTrait.LONG_TAIL)
                : Set.of();
    }

    /** How long a sync takes in a group of n; empty if there is no journal. */
    Optional<Delay> sync(String text, int n) {
        if (text.equals("none")) {
            return Optional.empty();
        } else if (LinkNotation.models(text).count() > 1
                || List.of("lan", "regions", "matrix")
                        .contains(NamedValues.of(text).name())) {
            throw new IllegalArgumentException(
                    "'" + text + "' describes a network; expected the time of a sync, such as 2ms");
        }
        return Optional.of(links(DelayFile.withoutDirection(text), n, true).between(0, 0));
    }

    /** The same classes and folder, with no file read yet. */
    Models afresh() {
        return new Models(classes, directories, files.rules, checked);
    }

    /** The same, with files that are only hashed. */
    Models unparsed() {
        return new Models(classes, directories, DelayFileRules.UNPARSED);
    }

    private static Delay delay(String text) {
        NamedValues call = NamedValues.of(text);
        if (call.is("constant", 1)) {
            return Delay.of(call.span(0, "delay"));
        } else if (call.is("uniform", 2)) {
            return Delay.uniform(call.span(0, "least"), call.span(1, "most"));
        } else if (call.is("exponential", 2)) {
            return Delay.exponential(call.span(0, "least"), call.span(1, "mean"));
        } else if (call.is("log-normal", 2)) {
            return Delay.logNormal(call.span(0, "median"), call.number(1, "sigma"));
        } else if (call.is("normal", 2)) {
            return Delay.normal(call.span(0, "mean"), call.span(1, "deviation"));
        } else if (call.is("correlated", 3)) {
            return Delay.correlated(call.span(0, "mean"), call.span(1, "deviation"), call.number(2, "correlation"));
        } else if (call.is("pareto", 2)) {
            return Delay.pareto(call.span(0, "scale"), call.number(1, "shape"));
        }
        return Delay.of(NamedValues.plain(text));
    }

    /** Makes the user's loss that the text names. */
    Function<Context, MessageLoss> loss(String text) {
        return own(text, MessageLoss.class)
                .map(type -> losses.computeIfAbsent(text, any -> UserClassAdapters.loss(type)))
                .orElse(link -> random -> false);
    }

    TimeoutPolicy timeout(String text) {
        return UserClass.isNamedBy(text)
                ? own(text, TimeoutPolicy.class)
                        .<TimeoutPolicy>map(UserClassAdapters.Policy::new)
                        .orElseGet(() -> Policies.timeout(Policies.defaultTimeout()))
                : Policies.timeout(text);
    }

    Optional<Function<Context, Synchroniser>> synchroniser(String text) {
        return switch (text) {
            case "default" -> Optional.empty();
            case "broadcast" -> Optional.of(process -> Synchroniser.broadcast());
            case "relayed" -> Optional.of(process -> Synchroniser.relayed());
            default -> own(text, Synchroniser.class).map(type -> type::make);
        };
    }

    /** Whether a model is a user's class or file. */
    static boolean hasContent(String model) {
        return UserClass.isNamedBy(model) || DelayFile.isNamedBy(model);
    }

    /** Empty if a stored study names a class that is not here, or that its labels cannot be bound to. Nothing is run then, so any model can stand in. */
    private <T> Optional<UserClass<T>> own(String text, Class<T> wanted) {
        try {
            UserClass<T> own = UserClass.of(text, wanted, classes);
            loaded.accept(hashes.computeIfAbsent(own.type(), Models::hashed));
            return Optional.of(own);
        } catch (IllegalArgumentException e) {
            if (files.rules == DelayFileRules.UNPARSED && e instanceof UnboundLabelException unbound) {
                loaded.accept(hashes.computeIfAbsent(unbound.type(), Models::hashed));
                return Optional.empty();
            } else if (files.rules != DelayFileRules.UNPARSED || !(e.getCause() instanceof ClassNotFoundException)) {
                throw e;
            }
            loaded.accept(LoadedContent.ABSENT);
            return Optional.empty();
        }
    }

    private static LoadedContent hashed(Class<?> type) {
        return new LoadedContent(CodeIdentity.withoutRuntime(type), Optional.empty(), Optional.empty());
    }
}
