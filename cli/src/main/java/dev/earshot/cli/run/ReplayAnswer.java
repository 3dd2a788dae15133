package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Refutation;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ObservedRunVerdicts;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.search.LassoCheck;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.report.diagram.RunView;
import dev.earshot.verifier.report.diagram.StepRange;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a replay showed.
 *
 * @param trace the run in lock-step
 * @param shown the same, but of a lasso all rounds, also those after a claim broke
 * @param window the part that the text shows
 * @param onAkka how the run on Akka differs from it; empty if it does not, or was not asked for
 * @param fromRecord how the run in lock-step differs from what was recorded
 * @param endless present if the run is a lasso whose loop can repeat forever
 * @param migration how the recorded states were adapted before they were compared
 * @param edit present if the schedule is not the recorded one
 */
record ReplayAnswer<P extends RoundProcess<?, ?>>(
        Protocol<P> protocol,
        Path file,
        ReplayCommand.Place place,
        Trace trace,
        Trace shown,
        StepRange window,
        Optional<String> onAkka,
        Optional<String> fromRecord,
        Optional<LassoCheck.Result> endless,
        Optional<String> migration,
        Optional<Edit> edit) {
    /**
     * What became of an edited schedule.
     *
     * @param dropped the alterations that it made impossible
     * @param unexecuted its rounds after a claim broke
     */
    record Edit(int dropped, int unexecuted) {
        static Edit of(Schedule asked, Schedule possible, Trace trace) {
            return new Edit(
                    alterations(asked) - alterations(possible),
                    asked.rounds().size() - trace.schedule().rounds().size());
        }

        private static int alterations(Schedule schedule) {
            return schedule.rounds().stream()
                    .mapToInt(round -> round.altered().size())
                    .sum();
        }
    }

    Answer answer(int tableWidth) {
        boolean refuted = refutation().map(Refutation::isFromInitialState).orElse(false);
        boolean open = refutation().isPresent() || fromRecord.isPresent() || onAkka.isPresent();
        Exit exit = refuted || goesOnForever() ? Exit.REFUTED : open ? Exit.UNDECIDED : Exit.HOLDS;
        Answer answer = new Answer(exit, text(table(shown, window, tableWidth)), data(shown.table()), summary(refuted));
        if (refuted) {
            return ObservedRunVerdicts.refuted(
                    protocol, trace.violation().orElseThrow().claim(), answer);
        }
        if (trace.violation().isPresent() || onAkka.isPresent()) {
            ClaimStatusTable undecided = ClaimStatusTable.of(protocol.spec());
            undecided.allowNoClaims();
            return answer.accounted(undecided, "");
        }
        ObservedRunVerdicts verdicts = new ObservedRunVerdicts(protocol, held());
        return endless.map(loop -> verdicts.endless(loop.missed(), answer)).orElseGet(() -> verdicts.unrefuted(answer));
    }

    /** A refutation counts on another engine only if that engine did the same as lock-step. */
    private Optional<Refutation<P>> refutation() {
        return trace.violation()
                .filter(violation -> onAkka.isEmpty())
                .map(violation -> new Refutation<>(protocol, trace, false));
    }

    private boolean goesOnForever() {
        return endless.isPresent() && onAkka.isEmpty();
    }

    private boolean isOnAkka() {
        return place == ReplayCommand.Place.AKKA;
    }

    private int rounds() {
        return shown.schedule().rounds().size();
    }

    private String text(String table) {
        StringBuilder text = new StringBuilder();
        text.append(refutation()
                .map(it -> it.textOfReplay(isOnAkka() ? "executed on Akka" : "executed", table))
                .orElseGet(() -> unrefuted(table)));
        endless.ifPresent(it -> text.append("  for ever: ").append(lasso(it)).append('\n'));
        onAkka.ifPresent(it -> text.append("  the run on Akka differs from the lock-step run shown here: ")
                .append(it)
                .append('\n'));
        fromRecord.ifPresent(it ->
                text.append("  differs from what was recorded: ").append(it).append('\n'));
        migration.ifPresent(it -> text.append("  note: ").append(it).append('\n'));
        edit.ifPresent(it ->
                notes(it).forEach(note -> text.append("  note: ").append(note).append('\n')));
        return text.toString();
    }

    private String lasso(LassoCheck.Result loop) {
        int broken = trace.schedule().rounds().size();
        return "the loop can repeat without ever reaching " + loop.goals()
                + (broken < rounds() ? "; no claim was checked after the violation in round " + broken : "");
    }

    private List<String> notes(Edit edit) {
        List<String> notes = new ArrayList<>();
        if (refutation().isEmpty()) {
            Assumed.broken(protocol, trace.schedule()).ifPresent(broken -> notes.add(broken + Assumed.CONSEQUENCE));
        }
        if (edit.dropped() > 0) {
            notes.add("the edit drops " + Words.count(edit.dropped(), "alteration")
                    + ": the message is not sent, or already has that content");
        }
        if (edit.unexecuted() > 0) {
            notes.add("the run ends where the claim breaks, " + Words.count(edit.unexecuted(), "round")
                    + " before the end of the schedule");
        }
        return notes;
    }

    /** At how many starts of a round each claim was asked; none of them was false. */
    private Map<String, Long> held() {
        int first = trace.schedule().start().map(Moment::round).orElse(0);
        return ObservedRunVerdicts.evaluations(protocol, first, rounds());
    }

    private String unrefuted(String table) {
        String held = "  " + Words.count(Words.held(held()), "claim") + " held at the start of every round"
                + Words.notLookedAt(held()) + "\n";
        return "REPLAYED " + Words.count(rounds(), "round") + (isOnAkka() ? " on Akka" : "") + "   " + protocol.name()
                + Words.parameters(protocol) + "   n=" + trace.schedule().n() + "\n" + (onAkka.isPresent() ? "" : held)
                + table;
    }

    private Map<String, Object> data(String table) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("file", file.toString());
        data.put("on", place.name().toLowerCase(Locale.ROOT));
        data.putAll(Protocols.named(protocol));
        data.put("n", trace.schedule().n());
        data.put("rounds", rounds());
        data.put("takenUp", trace.schedule().start().map(Moment::round).orElse(null));
        data.put("table", table.lines().toList());
        shown.loop().ifPresent(start -> data.put("loop", start));
        data.put("difference", onAkka.or(() -> fromRecord).orElse(null));
        migration.ifPresent(it -> data.put("migration", it));
        edit.ifPresent(it -> data.put("edited", true));
        data.put("refutation", refutation().map(Refutation::data).orElse(null));
        return data;
    }

    private Map<String, Object> summary(boolean refuted) {
        Map<String, Object> summary = new LinkedHashMap<>();
        boolean heldAll = refutation().isEmpty() && onAkka.isEmpty();
        summary.put("held", heldAll ? Words.held(held()) : 0);
        summary.put("refuted", refuted ? 1 : 0);
        summary.put("not_inductive", refutation().isPresent() && !refuted ? 1 : 0);
        if (goesOnForever()) {
            summary.put("for_ever", 1);
        }
        summary.put("rounds", rounds());
        summary.put("same", fromRecord.isEmpty() && onAkka.isEmpty());
        return summary;
    }

    private static String table(Trace trace, StepRange window, int width) {
        RunView run = RunView.of(trace);
        return window.firstStep() == 0
                        && window.lastStep() >= run.last()
                        && window.processes().size() == run.n()
                ? RunTable.of(trace, width)
                : RunTable.of(run, window);
    }
}
