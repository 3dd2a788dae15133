package dev.earshot.cli.run;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.ProtocolOptions;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.options.ValueText;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.stall.FaultScheduleRunner;
import dev.earshot.experiments.stall.FaultScheduleSpace;
import dev.earshot.experiments.stall.LoadedScheduleRunner;
import dev.earshot.experiments.stall.Outage;
import dev.earshot.experiments.stall.Quirk;
import dev.earshot.experiments.stall.ScheduleOutcome;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What {@code simulate --worst} has found.
 *
 * @param setting that of the worst schedule
 * @param bound the longest delay, as a text
 * @param resultless the processes that were told results, and compute none in perfect rounds
 * @param backlog null unless a schedule stalls under load
 */
@NullMarked
record WorstSchedule(
        WorstScheduleSearch.Found found,
        Setting setting,
        String bound,
        long seed,
        PidSet resultless,
        LoadedScheduleRunner.@Nullable Backlog backlog) {
    static final int RUNS = 1000;

    /** Below half of the first default timeout, as a synchronous algorithm needs it. */
    static final String BOUND = "40ms";

    /** The keys that the search chooses, and the outages that {@code none} for each leaves out. */
    private static final Map<Key, Outage.Kind> CHOSEN = Map.of(
            Key.PARTITION, Outage.Kind.CUT,
            Key.PAUSE, Outage.Kind.PAUSE,
            Key.CRASH, Outage.Kind.CRASH,
            Key.JOURNAL, Outage.Kind.RESTART);

    /** Searches in the setting that the command's options describe. */
    static <P extends RoundProcess<?, ?>> WorstSchedule search(
            Console console,
            CommandSpec command,
            Setting base,
            Simulated<P> of,
            int runs,
            List<Variation> varied,
            BooleanSupplier stop) {
        for (String option : List.of("--change-at", "--start", "--workers", "--shard")) {
            if (isGiven(command, option)) {
                throw new InputException(option + " cannot be used with --worst; leave it out");
            }
        }
        String bound = isGiven(command, "--delay") ? base.texts().getOrDefault(Key.DELAY, BOUND) : BOUND;
        int count = isGiven(command, "--runs") ? runs : RUNS;
        Protocol<P> protocol = of.protocol();
        FaultScheduleRunner<P> trial = new FaultScheduleRunner<>(base, protocol, of.seed(), stop);
        try (ProgressBar progress = new ProgressBar(console, "schedules", count)) {
            FaultScheduleSpace schedules = new FaultScheduleSpace(
                    protocol,
                    of.inputs(),
                    isGiven(command, "--inputs") ? List.of() : of.inputs(),
                    duration(bound),
                    outages(command, base),
                    base.parameters().network().adversary().lies().liars());
            if (!varied.isEmpty()) {
                Set<Quirk.Kind> quirks =
                        varied.stream().flatMap(it -> it.quirk().stream()).collect(Collectors.toSet());
                schedules = schedules.widened(quirks, varied.contains(Variation.LOAD));
            }
            if (varied.contains(Variation.LOAD)) {
                LoadedScheduleRunner<P> loaded =
                        new LoadedScheduleRunner<>(base, protocol, duration(bound), of.seed(), stop);
                WorstScheduleSearch.Found found =
                        ended(new WorstScheduleSearch(schedules, loaded, stop).run(of.seed(), count, progress::done));
                boolean stalls = found.fate().kind() == ScheduleOutcome.Kind.STALLED && !stop.getAsBoolean();
                return new WorstSchedule(
                        found,
                        loaded.setting(found.worst()),
                        bound,
                        of.seed(),
                        PidSet.empty(),
                        stalls ? loaded.backlog(found.worst()) : null);
            }
            WorstScheduleSearch.Found found =
                    new WorstScheduleSearch(schedules, trial, stop).run(of.seed(), count, progress::done);
            if (found.fate().kind() == ScheduleOutcome.Kind.BLOCKED
                    && trial.patiently(found.worst()).kind() != ScheduleOutcome.Kind.BLOCKED
                    && !stop.getAsBoolean()) {
                found = new WorstScheduleSearch(schedules, trial::patiently, stop)
                        .run(of.seed(), count, progress::done);
            }
            PidSet resultless = trial.resultlessInPerfectRounds(
                    ended(found).worst().inputs(), found.origins().toldTo());
            return new WorstSchedule(found, trial.setting(found.worst()), bound, of.seed(), resultless, null);
        } catch (RefusedException | IllegalArgumentException e) {
            throw new InputException(String.valueOf(e.getMessage()), e);
        }
    }

    private static WorstScheduleSearch.Found ended(WorstScheduleSearch.Found found) {
        if (found.tried() == 0) {
            throw new CancellationException("no run had finished");
        }
        return found;
    }

    private static boolean isGiven(CommandSpec command, String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option);
    }

    private static Duration duration(String bound) {
        try {
            return NamedValues.span(bound);
        } catch (IllegalArgumentException e) {
            throw new InputException(
                    "--delay is '" + bound + "': with --worst it is the longest delay, one time such as " + BOUND, e);
        }
    }

    private static Set<Outage.Kind> outages(CommandSpec command, Setting base) {
        Set<Outage.Kind> kinds = EnumSet.allOf(Outage.Kind.class);
        for (Key key : EnumSet.copyOf(CHOSEN.keySet())) {
            if (!key.byDefault().equals(base.texts().get(key))) {
                throw new InputException("--worst chooses --" + key.word() + " itself; leave it out, or give "
                        + key.byDefault() + " to search without it");
            } else if (isGiven(command, "--" + key.word())) {
                kinds.remove(CHOSEN.get(key));
            }
        }
        return kinds;
    }

    /** Whether the schedules were run under a load. */
    boolean isLoaded() {
        return setting.parameters().load().rate() > 0;
    }

    /** The answer of a search under load. Its worst run has too many instances to be shown. */
    Answer alone(ProtocolOptions protocol) {
        Exit exit = found.fate().kind() == ScheduleOutcome.Kind.FAILED ? Exit.REFUTED : Exit.HOLDS;
        return around(new Answer(exit, "", Map.of(), Map.of()), protocol);
    }

    /** The answer of the search, around that of the worst schedule's run. */
    Answer around(Answer run, ProtocolOptions protocol) {
        ScheduleOutcome.Kind kind = found.fate().kind();
        String again = protocol.classPath.command(isLoaded() ? experiment(protocol) : arguments(protocol));
        String text = "SEARCHED " + Words.count(found.tried(), "schedule") + " with delays up to " + bound + ": "
                + finding() + "\n"
                + (found.skipped() == 0 ? "" : "  skipped: " + found.skipped() + " more, " + whySkipped() + "\n")
                + help()
                + "  worst:   " + again + "\n" + run.text();
        Map<String, Object> search = new LinkedHashMap<>();
        search.put("worst", kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        search.put("schedules", found.tried());
        search.put("blocked", found.blocked());
        Map<String, Object> summary = new LinkedHashMap<>(search);
        summary.putAll(run.summary());
        // the count of all schedules takes the place of the worst one's
        summary.putAll(RuntimeHelp.resultKeys(found.origins()));
        search.put("origins", ToldResults.data(found.origins()));
        search.put(
                "resultlessInPerfectRounds",
                resultless.stream().map(Pid::toString).toList());
        search.put("skipped", found.skipped());
        search.put("longestDelay", bound);
        search.put("stableNanos", found.worst().stableAt());
        search.put("command", again);
        Map<String, Object> data = new LinkedHashMap<>(run.data());
        data.put("search", search);
        boolean isHidden = kind != ScheduleOutcome.Kind.DECIDED && run.exit() == Exit.HOLDS;
        return new Answer(isHidden ? Exit.UNDECIDED : run.exit(), text, data, summary);
    }

    private String whySkipped() {
        return isLoaded()
                ? "whose lasting faults leave too little capacity"
                : "with too many messages during their outages";
    }

    private String help() {
        List<String> lines = new ArrayList<>(RuntimeHelp.lines(found.origins()));
        if (backlog != null) {
            lines.add(String.format(
                    Locale.ROOT,
                    "backlog: %s open at the limit; on the stable network, %.1f arrived and %.1f were decided a second",
                    Words.count(backlog.open(), "instance"),
                    backlog.arriving(),
                    backlog.decided()));
        }
        if (!resultless.isEmpty()) {
            lines.add("note: without forwarded decisions, " + ToldResults.names(resultless)
                    + " would have no result even after "
                    + FaultScheduleRunner.perfectPhases(found.worst().n())
                    + " phases of perfect rounds, with the inputs of the worst schedule");
        }
        return lines.stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
    }

    private String finding() {
        return switch (found.fate().kind()) {
            case SKIPPED, DECIDED ->
                String.format(
                        Locale.ROOT,
                        "all were decided, the worst %.3f ms after its network was stable",
                        found.fate().nanos() / 1e6);
            case BLOCKED -> "none stalls, but in " + found.blocked() + " the algorithm itself blocks";
            case STALLED -> "one stalls";
            case BROKE_ASSUMPTION -> "one breaks an assumption of the algorithm";
            case FAILED -> "one refutes a claim";
        };
    }

    private List<String> arguments(ProtocolOptions protocol) {
        List<String> words = new ArrayList<>(List.of("simulate", protocol.name()));
        setting.protocol().parameters().forEach((name, value) -> words.addAll(List.of("-P", name + "=" + value)));
        words.addAll(List.of("--n", String.valueOf(found.worst().n())));
        List<Object> inputs = found.worst().inputs();
        if (!inputs.contains(null)) {
            words.add("--inputs=" + inputs.stream().map(this::text).collect(Collectors.joining(",")));
        }
        if (seed != 0) {
            words.add("--seed=" + seed);
        }
        if (setting.parameters().policy().synchronousAcknowledged()) {
            words.add("--synchronous");
        }
        setting.texts().forEach((key, text) -> {
            if (SettingOptions.isOption(key) && !text.equals(key.byDefault())) {
                words.addAll(List.of("--" + key.word(), text));
            }
        });
        return words;
    }

    private List<String> experiment(ProtocolOptions protocol) {
        String parameters = setting.protocol().parameters().entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue())
                .collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>(List.of(
                "experiment=worst",
                "protocol=" + protocol.name() + (parameters.isEmpty() ? "" : "(" + parameters + ")"),
                "seed=" + seed,
                "repetitions=1"));
        setting.texts().forEach((key, text) -> {
            if (key != Key.PROTOCOL && !text.equals(key.byDefault())) {
                lines.add(key.word() + "=" + text);
            }
        });
        List<String> words = new ArrayList<>(List.of("experiment"));
        lines.forEach(line -> words.addAll(List.of("--set", line)));
        return words;
    }

    private String text(Object input) {
        return setting.protocol().inputs().isReadable() ? input.toString() : ValueText.of(input);
    }
}
