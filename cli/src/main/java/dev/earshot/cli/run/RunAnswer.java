package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ObservedRunVerdicts;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.SidelinedLines;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.run.RealRun;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.GoodPhaseFacts;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.RunFacts;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The result of a run on Akka.
 *
 * @param instances how many were asked for
 * @param nanos how long it took
 * @param where what ran it, as in "on Akka"
 * @param why why an instance was not decided, if that is known
 * @param unreached what came after the run had ended
 */
record RunAnswer<P extends RoundProcess<?, ?>>(
        Protocol<P> protocol,
        List<Object> inputs,
        int instances,
        InstanceCounts tally,
        long nanos,
        String where,
        List<String> why,
        Optional<String> unreached) {
    /**
     * No claim was false; undecided if some instance was not decided in time.
     *
     * @param first the first instance
     * @param replay the command that replays it, if it was written to a file
     */
    Answer unrefuted(Optional<Trace> first, Optional<String> replay) {
        int undecided = instances - tally.decided();
        int begun = tally.begun();
        StringBuilder text = new StringBuilder("RAN " + (begun < instances ? begun + " of " : "")
                + Words.count(instances, "instance") + " " + where + "   "
                + protocol.name() + Words.parameters(protocol) + "   n=" + inputs.size() + ", inputs "
                + inputs.stream().map(StateFields::show).collect(Collectors.joining(",")) + "\n");
        Optional<RunFacts> facts = facts();
        lines(facts).forEach(line -> text.append("  ").append(line).append('\n'));
        first.flatMap(trace -> Assumed.broken(protocol, trace.schedule()))
                .ifPresent(broken -> text.append("  note: " + broken + Assumed.CONSEQUENCE + "\n"));
        if (begun < instances) {
            text.append("  undecided: " + Words.count(instances - begun, "instance")
                    + " had not begun when it ended; try a longer --limit or fewer --instances\n");
        }
        if (begun > tally.decided()) {
            text.append("  undecided: " + Words.count(begun - tally.decided(), "instance")
                    + (tally.unwatched().isPresent()
                            ? " had no result; earshot status shows whether members are down or still at work\n"
                            : " timed out before every process had decided\n"));
            why.forEach(line -> text.append("    ").append(line).append('\n'));
        }
        unreached.ifPresent(line -> text.append("  undecided: ").append(line).append('\n'));
        if (tally.isStuck()) {
            text.append("  a process was still running its code " + RealRun.PATIENCE.toSeconds()
                    + " s after it was told to stop; check for an endless loop\n");
        }
        replay.ifPresent(command -> text.append("  replay:  ").append(command).append('\n'));
        return accounted(
                facts,
                new Answer(
                        undecided > 0 || unreached.isPresent() ? Exit.UNDECIDED : Exit.HOLDS,
                        text.toString(),
                        data(facts, Optional.empty()),
                        summary(0)));
    }

    /** A client sees no states, and is asked only for results. */
    private Answer accounted(Optional<RunFacts> facts, Answer answer) {
        return tally.unwatched().isPresent()
                ? answer
                : account(protocol, tally.looked(), tally.first().flatMap(Decisions::record), facts)
                        .unrefuted(answer);
    }

    /**
     * The account of monitored runs, with the terminations that the first one exercised.
     *
     * @param known the facts of the first run, if they have been computed
     */
    static ObservedRunVerdicts account(
            Protocol<?> protocol, Looked looked, Optional<RunRecord> first, Optional<RunFacts> known) {
        ObservedRunVerdicts account = new ObservedRunVerdicts(protocol, looked.held());
        first.filter(record -> !protocol.spec().terminations().isEmpty()).stream()
                .flatMap(record -> known.orElseGet(() -> RunFacts.of(protocol, record)).goodPhases().stream())
                .filter(phases -> phases.good().isPresent())
                .forEach(phases -> account.exercised(phases.name()));
        return account;
    }

    /** A claim was false in a run, which is kept in the file and which the command replays. */
    Answer refuted(Refutation<?> refutation, Path file, String replay, int tableWidth) {
        return ObservedRunVerdicts.refuted(
                protocol,
                refutation.trace().violation().orElseThrow().claim(),
                new Answer(
                        Exit.REFUTED,
                        refutation.text(tableWidth) + refutation.late() + LauncherScript.showing(replay),
                        data(facts(), Optional.of(refutation.data(file))),
                        summary(1)));
    }

    /** Members told different results, of an algorithm that claims agreement. */
    Answer disagreed(Decisions<Object> decisions) {
        String text = "REFUTED  " + protocol.name() + ".agreement   n=" + inputs.size() + ", in a run " + where + "\n  "
                + decisions + "\n  verify or explore may find a run that replay can show\n";
        return new Answer(
                Exit.REFUTED,
                text,
                data(
                        facts(),
                        Optional.of(new TreeMap<>(Map.of("claim", "agreement", "results", decisions.toString())))),
                summary(1));
    }

    /**
     * The code of a round threw; the run is not recorded up to there, as that round did not close.
     *
     * @param command the command line for some arguments, with the algorithm's class path
     */
    Answer undefined(ProcessFailure failure, Function<List<String>, String> command) {
        List<String> sample =
                new ArrayList<>(List.of("sample", protocol.type().getName(), "--n", String.valueOf(inputs.size())));
        protocol.parameters().forEach((name, value) -> sample.addAll(List.of("-P", name + "=" + value)));
        String claim = protocol.name() + "." + Violation.DEFINEDNESS;
        String text =
                "REFUTED  " + claim + "   n=" + inputs.size() + ", in a run " + where + "\n  " + failure.getMessage()
                        + "\n  sample may find a run that replay can show:  " + command.apply(sample) + "\n";
        return ObservedRunVerdicts.refuted(
                protocol,
                Violation.DEFINEDNESS,
                new Answer(Exit.REFUTED, text, data(facts(), Optional.of(Refutation.data(failure))), summary(1)));
    }

    private List<String> lines(Optional<RunFacts> facts) {
        List<String> lines = new ArrayList<>();
        if (instances == 1) {
            tally.first().ifPresent(decisions -> {
                lines.addAll(outcomes(decisions));
                lines.addAll(help());
                decisions.record().ifPresent(record -> lines.add(closings(record)));
            });
        } else {
            lines.addAll(tally.resultLines("instance"));
            lines.addAll(help());
            tally.roundsText().ifPresent(rounds -> lines.add(whoseRoundsCount() + " had decided after " + rounds));
            lines.add("took " + seconds() + " s");
        }
        lines.add(tally.unwatched().orElseGet(() -> Words.held(tally.looked(), "instance")));
        facts.ifPresent(found -> lines.addAll(found.lines()));
        return lines;
    }

    /** A told result has no round. */
    private String whoseRoundsCount() {
        if (tally.origins().told() > 0) {
            return "those who computed a result";
        }
        return tally.unwatched().isPresent() ? "those who reported a result" : "all";
    }

    private List<String> help() {
        List<String> lines = new ArrayList<>();
        lines.addAll(RuntimeHelp.timeoutLines(tally.origins()));
        SidelinedLines.of(tally.origins()).ifPresent(lines::add);
        ToldResults.count(tally.origins()).ifPresent(lines::add);
        if (tally.remembered() > 0) {
            lines.add("forwarded: unknown for " + Words.count(tally.remembered(), "result")
                    + " that members remembered from before");
        }
        ToldResults.onlyTold(tally.onlyTold(), "").ifPresent(lines::add);
        return lines;
    }

    /** What the first instance was like; of many instances nobody asks about one. */
    private Optional<RunFacts> facts() {
        return instances == 1
                ? tally.first().flatMap(Decisions::record).map(record -> RunFacts.of(protocol, record))
                : Optional.empty();
    }

    private static List<String> outcomes(Decisions<Object> decisions) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < decisions.outcomes().size(); i++) {
            int p = i;
            Decisions.Outcome<Object> outcome = decisions.outcomes().get(p);
            lines.add("p" + p + "  "
                    + outcome.value()
                            .map(value -> "decided " + StateFields.show(value)
                                    + outcome.learnedFrom()
                                            .map(from -> from.index() == p ? " before" : ", learned from " + from)
                                            .orElseGet(() -> " after " + Words.count(outcome.round() + 1, "round")))
                            .orElseGet(() -> decisions
                                    .record()
                                    .map(record -> resultless(record, p))
                                    .orElse("reported no result")));
        }
        return lines;
    }

    /** Why the process has no result. */
    static String resultless(RunRecord record, int process) {
        Optional<End> end = record.processes().get(process).end();
        if (end.equals(Optional.of(End.DOWN))) {
            return "was down when the instance started";
        }
        return end.equals(Optional.of(End.CRASHED)) ? "crashed" : "did not decide";
    }

    /** How many rounds were closed for which reason. */
    static String closings(RunRecord record) {
        return "rounds closed: " + record.closings(Cause.ENOUGH) + " with enough heard, "
                + record.closings(Cause.TIMEOUT) + " by timeout, " + record.closings(Cause.CATCH_UP) + " to catch up";
    }

    private String seconds() {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }

    private Map<String, Object> summary(int refuted) {
        return tally.summary("instances", instances, refuted > 0 ? 0 : instances - tally.decided(), refuted, Map.of());
    }

    private Map<String, Object> data(Optional<RunFacts> facts, Optional<Map<String, Object>> refutation) {
        Map<String, Object> data = Protocols.named(protocol);
        data.put("n", inputs.size());
        data.put("inputs", inputs.stream().map(StateFields::show).toList());
        data.put("instances", instances);
        data.put("results", tally.results());
        Map<String, Object> origins = ToldResults.data(tally.origins());
        if (origins != null && tally.unwatched().isPresent()) {
            // a client does not see the timers of members
            origins.remove("fell_back");
            origins.remove("overridden");
            origins.remove("sidelined");
        }
        data.put("origins", origins);
        data.put("remembered", tally.remembered());
        data.put("meanRounds", tally.meanRounds());
        data.put("nanos", nanos);
        data.put("first", tally.first().map(it -> (Object) outcomes(it)).orElse(null));
        data.put("looked", Words.data(tally.looked()));
        data.put("facts", facts.map(RunAnswer::data).orElse(null));
        if (!why.isEmpty()) {
            data.put("whyUndecided", why);
        }
        unreached.ifPresent(line -> data.put("unanswered", List.of(line)));
        data.put("refutation", refutation.orElse(null));
        return data;
    }

    /** Facts for a program. */
    static Object data(RunFacts facts) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("rounds", facts.rounds().size());
        Map<String, Object> predicates = new LinkedHashMap<>();
        facts.predicates()
                .forEach((name, held) ->
                        predicates.put(name, new TreeMap<>(Map.of("held", held.rounds(), "asked", held.asked()))));
        data.put("predicates", predicates);
        data.put("assumptions", facts.assumptions());
        data.put(
                "broken",
                facts.broken()
                        .map(broken ->
                                new TreeMap<>(Map.of("assumption", broken.assumption(), "round", broken.round())))
                        .orElse(null));
        List<Object> terminations = new ArrayList<>();
        for (GoodPhaseFacts each : facts.goodPhases()) {
            Map<String, Object> termination = new LinkedHashMap<>();
            termination.put("name", each.name());
            termination.put("goal", each.goal());
            termination.put("began", each.good().map(GoodPhaseWatch.Span::began).orElse(null));
            termination.put("ended", each.good().map(GoodPhaseWatch.Span::ended).orElse(null));
            terminations.add(termination);
        }
        data.put("goodPhases", terminations);
        return data;
    }
}
