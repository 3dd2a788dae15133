package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ObservedRunVerdicts;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.RunFacts;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.report.launch.LauncherScript;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of simulated runs.
 *
 * @param why why the first undecided run was not decided
 * @param unreached what came after some run had ended
 */
record SimulateAnswer<P extends RoundProcess<?, ?>>(
        Simulated<P> all, Setting setting, List<String> why, Optional<String> unreached) {
    /**
     * No claim was false; undecided if some run was not decided in time.
     *
     * @param first the first run
     * @param replay the command that replays it, if it was written to a file
     */
    Answer unrefuted(Trace first, Optional<String> replay) {
        int undecided = all.runs() - all.decided();
        StringBuilder text = new StringBuilder("SAMPLED " + strength() + "   " + circumstances() + "\n");
        Optional<RunFacts> facts = facts();
        lines(facts).forEach(line -> text.append("  ").append(line).append('\n'));
        if (all.runs() == 1) {
            Assumed.broken(all.protocol(), first.schedule())
                    .ifPresent(broken -> text.append("  note: " + broken + Assumed.CONSEQUENCE + "\n"));
        } else {
            text.append(all.assumptionNote());
        }
        if (undecided > 0) {
            text.append(all.undecidedLine(setting.texts().get(Key.LIMIT), all.seed()));
            why.forEach(line -> text.append("    ").append(line).append('\n'));
        }
        unreached.ifPresent(line -> text.append("  undecided: ").append(line).append('\n'));
        replay.ifPresent(command -> text.append("  replay:  ").append(command).append('\n'));
        return RunAnswer.account(
                        all.protocol(),
                        all.looked(),
                        Optional.of(all.first().episode().record()),
                        facts)
                .unrefuted(new Answer(
                        undecided > 0 || unreached.isPresent() ? Exit.UNDECIDED : Exit.HOLDS,
                        text.toString(),
                        data(facts, Optional.empty()),
                        summary(0)));
    }

    /** A claim was false in the last run, which is kept in the file and which the command replays. */
    Answer refuted(Refutation<?> refutation, Path file, String replay, int tableWidth) {
        String text = refutation.text(tableWidth) + "  found after " + strength() + "   " + circumstances() + "\n"
                + LauncherScript.showing(replay);
        return ObservedRunVerdicts.refuted(
                all.protocol(),
                refutation.trace().violation().orElseThrow().claim(),
                new Answer(Exit.REFUTED, text, data(facts(), Optional.of(refutation.data(file))), summary(1)));
    }

    /** The code of a round threw in the last run. */
    Answer undefined(ProcessFailure failure) {
        String text = "REFUTED  " + all.protocol().name() + "." + Violation.DEFINEDNESS + "   n="
                + all.inputs().size() + ", in a simulated run\n  " + failure.getMessage() + "\n  found after "
                + strength() + "   " + circumstances() + "\n";
        return ObservedRunVerdicts.refuted(
                all.protocol(),
                Violation.DEFINEDNESS,
                new Answer(Exit.REFUTED, text, data(facts(), Optional.of(Refutation.data(failure))), summary(1)));
    }

    private String strength() {
        return Words.count(all.runs(), "run") + " in virtual time";
    }

    private String circumstances() {
        String seeds =
                all.runs() == 1 ? "seed " + all.seed() : "seeds " + all.seed() + " to " + (all.seed() + all.runs() - 1);
        String given = setting.texts().entrySet().stream()
                .filter(entry -> SettingOptions.isOption(entry.getKey())
                        && !entry.getValue().equals(entry.getKey().byDefault()))
                .map(entry -> ", " + entry.getKey().word() + " " + entry.getValue())
                .collect(Collectors.joining());
        return all.protocol().name() + Words.parameters(all.protocol()) + "   n="
                + all.inputs().size() + ", " + seeds + ", inputs "
                + all.inputs().stream().map(StateFields::show).collect(Collectors.joining(",")) + given;
    }

    private List<String> lines(Optional<RunFacts> facts) {
        List<String> lines = new ArrayList<>();
        if (all.runs() == 1) {
            lines.addAll(outcomes());
            lines.addAll(RuntimeHelp.lines(all.origins()));
            lines.add(RunAnswer.closings(all.first().episode().record()));
            lines.add(Words.count(all.messages(), "message") + " sent, "
                    + all.first().counts().late() + " of them late");
        } else {
            lines.addAll(all.lines());
        }
        lines.add(Words.held(all.looked(), "run"));
        facts.ifPresent(found -> lines.addAll(found.lines()));
        return lines;
    }

    private Optional<RunFacts> facts() {
        return all.runs() == 1
                ? Optional.of(RunFacts.of(all.protocol(), all.first().episode().record()))
                : Optional.empty();
    }

    private List<String> outcomes() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < all.inputs().size(); i++) {
            int p = i;
            lines.add("p" + p + "  "
                    + all.first()
                            .episode()
                            .result(p)
                            .map(result -> outcome(p, result))
                            .orElseGet(() ->
                                    RunAnswer.resultless(all.first().episode().record(), p)));
        }
        return lines;
    }

    private static String outcome(int process, Episode.Result result) {
        String how = result.learnedFrom() < 0
                ? " after " + Words.count(result.round() + 1, "round")
                : result.learnedFrom() == process
                        ? ", read from its journal"
                        : ", learned from p" + result.learnedFrom();
        return "decided " + StateFields.show(result.value()) + how + ", at " + SimulatedTotals.millis(result.at());
    }

    private Map<String, Object> summary(int refuted) {
        return all.summary(
                all.runs(), all.runs() - all.decided() - (all.failing().isPresent() ? 1 : 0), refuted);
    }

    private Map<String, Object> data(Optional<RunFacts> facts, Optional<Map<String, Object>> refutation) {
        Map<String, Object> data = Protocols.named(all.protocol());
        data.put("n", all.inputs().size());
        data.put("inputs", all.inputs().stream().map(StateFields::show).toList());
        data.put("seed", all.seed());
        Map<String, Object> options = new LinkedHashMap<>();
        setting.texts().forEach((key, text) -> {
            if (SettingOptions.isOption(key) && key.isNamed(List.of(text))) {
                options.put(key.word(), text);
            }
        });
        data.put("setting", options);
        all.putInto(data);
        data.put("first", outcomes());
        data.put("looked", Words.data(all.looked()));
        data.put("facts", facts.map(RunAnswer::data).orElse(null));
        if (!why.isEmpty()) {
            data.put("whyUndecided", why);
        }
        unreached.ifPresent(line -> data.put("unanswered", List.of(line)));
        data.put("refutation", refutation.orElse(null));
        return data;
    }
}
