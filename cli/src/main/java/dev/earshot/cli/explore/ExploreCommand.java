package dev.earshot.cli.explore;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.ReportingCommand;
import dev.earshot.cli.console.Screen;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.GroupOptions;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.cli.options.Stated;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Explores every run of algorithms among few processes. */
@picocli.CommandLine.Command(
        name = "explore",
        description = {
            "Model-check each ALGORITHM: execute every run of N processes, and check every claim.",
            "A shortest counterexample is saved for replay."
        })
public final class ExploreCommand implements Command, ReportingCommand {
    /** How an answer is written. */
    enum Form {
        /** For a person. */
        TEXT("explored.txt"),
        /** One object. */
        JSON("explored.json"),
        /** Tests, for a build server. */
        JUNIT("TEST-explored.xml"),
        /** A page for a browser. */
        HTML("explored.html");

        private final String fileName;

        Form(String fileName) {
            this.fileName = fileName;
        }
    }

    @Parameters(
            arity = "0..*",
            paramLabel = "ALGORITHM",
            description = "Your .java files or classes, or names from the catalogue.")
    List<String> names = List.of();

    @Option(names = "--all", description = "Explore the whole catalogue.")
    boolean all;

    @Mixin
    ClassPathOption classPath;

    @Mixin
    ParameterOption parameters;

    @Mixin
    GroupOptions group;

    @Option(
            names = "--values",
            paramLabel = "COUNT",
            converter = OptionValues.Values.class,
            description =
                    "How many different inputs there are; each process starts with any of them (default: 2, or k + 1 where a claim"
                            + " compares a number of distinct values with k).")
    Integer values;

    @Option(
            names = "--rounds",
            paramLabel = "COUNT",
            converter = OptionValues.Positive.class,
            description = "The last round to be executed (default: all rounds, if the states are finitely many).")
    Integer rounds;

    @Option(
            names = "--claim",
            paramLabel = "NAME",
            description = "Check only the claim with this name; may be given more than once.")
    List<String> claims = List.of();

    @Option(
            names = "--without",
            paramLabel = "ASSUMPTION",
            description = "Explore without what the algorithm assumes under this name; may be given more than once.")
    List<String> without = List.of();

    @Option(
            names = "--needed",
            description = "Also explore without each assumption in turn, and tell which ones the claims need.")
    boolean needed;

    @Option(
            names = "--inductive",
            description = "Instead of exploring runs, check on every small state, reachable or not, that the"
                    + " invariants are inductive and imply the properties.")
    boolean inductive;

    @Option(names = "--verbose", description = "Also print the reductions, and the new states of each round.")
    boolean verbose;

    @Option(
            names = "--again",
            paramLabel = "PREDICATE",
            description = "Before the claims, look for a run that never reaches a termination's goal, although the"
                    + " heard-of sets satisfy this infinitely often; may be given more than once.")
    List<String> again = List.of();

    @Option(
            names = "--always",
            paramLabel = "PREDICATE",
            description = "The same for runs in which the heard-of sets of every round satisfy this.")
    List<String> always = List.of();

    @Option(
            names = "--good-rounds",
            description =
                    "Also repeat the good rounds of each termination after any prefix, and tell how often they must"
                            + " come, or show a run in which they never reach the goal.")
    boolean goodRounds;

    @Option(
            names = "--turns",
            description = "Let the processes coordinate in turn, as they do when they run, and not in every order.")
    boolean turns;

    @Option(
            names = "--no-reduction",
            description = "Switch off all reductions. States then include the round number, so give --rounds.")
    boolean noReduction;

    @Option(
            names = "--fingerprints",
            description = "Store 64-bit fingerprints of states to save memory, and report the chance of a collision."
                    + " Otherwise states are compared exactly.")
    boolean fingerprints;

    @Option(
            names = "--budget",
            paramLabel = "BUDGET",
            converter = OptionValues.SearchBudget.class,
            description =
                    "When to give up, as in states=1000000,memory=2g,time=30s: states and memory for each search, time for the"
                            + " whole command (default: half of the memory that Java may use).")
    ExplorationOptions.Budget budget;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            converter = OptionValues.Threads.class,
            description = "How many threads search (default: as many as there are processors).")
    Integer threads;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            converter = FormConverter.class,
            description = "text, json, junit or html (default: text)")
    Form form;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Write json, junit or html to a file in this folder, and a summary to stdout. Counterexamples are saved there too (default for them: target/earshot).")
    Path folder;

    @Mixin
    Help help;

    @Override
    public Exit run(Console console) throws Exception {
        List<Protocol<?>> protocols = protocols(console);
        if (folder != null) {
            console.folders().take(console, folder, "--out");
        }
        AtomicBoolean cancelled = new AtomicBoolean();
        Explorations explorations = new Explorations(
                console,
                new Explorations.Question(
                        options(cancelled),
                        values != null,
                        form == Form.HTML,
                        needed,
                        inductive,
                        always,
                        again,
                        goodRounds,
                        verbose),
                new RunFiles("explore", console, folder, classPath));
        Answer answer = Interruption.told(
                () -> cancelled.set(true),
                () -> explorations.of(protocols),
                found -> print(console, explorations, found));
        return answer.exit();
    }

    @Override
    public Optional<Path> reportFolder() {
        return Optional.ofNullable(folder);
    }

    @Override
    public Map<String, OutputKind> reportFiles() {
        return (form == null ? Stream.of(Form.values()) : Stream.of(form))
                .filter(it -> it != Form.TEXT)
                .collect(Collectors.toMap(it -> it.fileName, it -> OutputKind.REPORT));
    }

    private List<Protocol<?>> protocols(Console console) {
        boolean forEver = !again.isEmpty() || !always.isEmpty();
        if (inductive && (forEver || needed) || forEver && (needed || rounds != null)) {
            throw new InputException("give only one of --inductive, --needed and --again or --always;"
                    + " --again and --always take no --rounds");
        }
        if (goodRounds && (inductive || forEver || noReduction || rounds != null)) {
            throw new InputException("--good-rounds needs runs of any length, so it cannot be combined with --rounds,"
                    + " --no-reduction, --inductive, --again or --always");
        }
        Set<String> chosen = Protocols.chosen(names, all, classPath, console);
        ClassPath path = classPath.including(console, names).get(console);
        List<Protocol<?>> protocols = new ArrayList<>();
        for (String name : chosen) {
            Class<?> type = Protocols.find(name, path);
            if (protocols.stream().anyMatch(known -> known.type() == type)) {
                continue;
            }
            Protocol<?> protocol = Protocols.make(type, parameters.values(type, group.n), group.n);
            Protocols.noteLeftOut(protocol, console);
            Protocols.checkRuns(protocol, console);
            if (!protocol.inputs().isKnown()) {
                throw new InputException("inputs of " + protocol.name() + " are of "
                        + protocol.inputs().type()
                        + ", which cannot be generated; explore supports integers, booleans, strings, enums, a"
                        + " type parameter, and records and options of these");
            }
            requireKnown(protocol);
            protocols.add(protocol);
        }
        return protocols;
    }

    /** Names that no protocol has would be ignored in silence. */
    private void requireKnown(Protocol<?> protocol) {
        List<String> assumed =
                protocol.spec().assumptions().stream().map(Assumption::name).toList();
        Stated.requireClaims(
                claims.stream()
                        .filter(name -> !name.equals(Violation.DEFINEDNESS))
                        .toList(),
                "--claim",
                protocol);
        if (goodRounds
                && !all
                && protocol.spec().terminations().stream()
                        .noneMatch(phases -> claims.isEmpty() || claims.contains(phases.name()))) {
            throw new InputException("--good-rounds: " + protocol.name() + " has no termination claim"
                    + (claims.isEmpty() ? "; state one with spec.termination" : " among those of --claim"));
        }
        Stated.require(without, "--without", "assumption", assumed, protocol);
    }

    private ExplorationOptions options(AtomicBoolean cancelled) {
        ExplorationOptions options;
        try {
            options = ExplorationOptions.of(group.n);
        } catch (IllegalArgumentException e) {
            throw new InputException(e.getMessage(), e);
        }
        options = values == null ? options : options.withValues(values);
        options = rounds == null ? options : options.withRounds(rounds);
        options = turns ? options.withCoordination(ExplorationOptions.Coordination.TAKING_TURNS) : options;
        options = noReduction ? options.withoutReductions() : options;
        options = fingerprints ? options.withFingerprints() : options;
        options = budget == null ? options : options.withBudget(budget);
        options = threads == null ? options : options.withThreads(threads);
        return options.withClaims(claims.toArray(String[]::new))
                .withoutAssumptions(without.toArray(String[]::new))
                .watchedBy(cancelled::get, progress -> {});
    }

    private void print(Console console, Explorations explorations, Answer answer) {
        String written = switch (form) {
            case TEXT -> AnswerFormat.TEXT.write("explore", answer);
            case JSON -> AnswerFormat.JSON.write("explore", answer);
            case JUNIT -> explorations.tests();
            case HTML -> explorations.page();
        };
        if (folder != null && form != Form.TEXT) {
            Path file = folder.resolve(form.fileName);
            try {
                Files.writeString(OutputKind.REPORT.claim(console, file), written);
            } catch (IOException e) {
                throw Recordings.unwritable("the answer", file, e, "--out");
            }
        }
        if (folder == null && form != Form.TEXT) {
            console.out().print(written);
        } else {
            Screen.print(console, AnswerFormat.TEXT.write("explore", answer));
        }
        console.out().flush();
    }

    /** How answers of an exploration are written. */
    static final class FormConverter implements ITypeConverter<Form> {
        @Override
        public Form convert(String text) {
            for (Form form : Form.values()) {
                if (form.name().toLowerCase(Locale.ROOT).equals(text)) {
                    return form;
                }
            }
            throw new TypeConversionException("'" + text + "' is not a format; expected text, json, junit or html");
        }
    }
}
