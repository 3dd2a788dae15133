package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.report.diagram.RunStep.Fate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The words that the table, the diagram and the page have in common. */
final class RunCaptions {
    private RunCaptions() {}

    /** As in {@code OneThirdRule f=1, n=3, 2 rounds}. */
    static String title(RunView run) {
        String type = run.schedule().protocol();
        StringBuilder title =
                new StringBuilder(type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1));
        run.schedule()
                .parameters()
                .forEach((name, value) ->
                        title.append(' ').append(name).append('=').append(value));
        return title + ", n=" + run.n() + ", " + run.last() + (run.last() == 1 ? " round" : " rounds");
    }

    /** As in {@code 3 Ack}. A run starts with {@code init}, or in a state of some phase, which may be unreachable. */
    static String heading(RunView run, RunStep step) {
        if (step.heardOf().isEmpty()) {
            return run.schedule().start().isEmpty() ? "init" : step.phase() < 0 ? "state" : "phase " + step.phase();
        }
        return (step.round() + " " + step.name()).strip();
    }

    /** As in {@code p0 p2 p4..p9}, or {@code all}. */
    static String processes(PidSet set, int n) {
        if (set.size() == n && n > 1) {
            return "all";
        }
        StringJoiner text = new StringJoiner(" ");
        int next = 0;
        for (Pid p : set) {
            if (p.index() >= next) {
                int last = p.index();
                while (set.contains(last + 1)) {
                    last++;
                }
                boolean isRange = last - p.index() >= 3;
                text.add(isRange ? p + "..p" + last : p.toString());
                next = isRange ? last + 1 : next;
            }
        }
        return text.toString();
    }

    /** Each message as in {@code (x=1) to p0}. */
    static List<String> sent(RunView run, ProcessStep cell) {
        return run.source() == RunView.Source.STATES_ONLY
                ? List.of()
                : cell.sent().stream()
                        .map(sent -> sent.text() + " to " + processes(sent.to(), run.n()))
                        .toList();
    }

    /** Whose messages arrived as they were sent, and whose did not arrive. */
    static List<String> received(RunView run, RunStep step, Pid p) {
        if (step.hasStopped(p)) {
            return List.of("stopped");
        }
        boolean known = run.source() != RunView.Source.STATES_ONLY;
        List<String> parts = new ArrayList<>();
        PidSet got = step.senders(p, Fate.DELIVERED);
        PidSet lost = step.senders(p, Fate.LOST);
        if (!got.isEmpty()) {
            parts.add((known ? "got " : "heard ") + processes(got, run.n()));
        }
        PidSet silent = silent(run, step, p);
        if (!silent.isEmpty()) {
            parts.add("silent " + processes(silent, run.n()));
        }
        if (!lost.isEmpty()) {
            parts.add((known ? "lost " : "not heard ") + processes(lost, run.n()));
        }
        PidSet absent = run.synchronous() && step.heardOf().isPresent() ? step.senders(p, Fate.ABSENT) : PidSet.empty();
        if (!absent.isEmpty()) {
            parts.add("not heard " + processes(absent, run.n()));
        }
        return parts;
    }

    /** Those who are heard of and send nothing, in a marked round: its condition counts them. Else nobody. */
    static PidSet silent(RunView run, RunStep step, Pid p) {
        return run.marksOf(step).isEmpty() ? PidSet.empty() : step.senders(p, Fate.SILENT);
    }

    /** Each content that arrived in place of another, as in {@code p1 altered to 7}. */
    static List<String> altered(RunView run, RunStep step, Pid p) {
        Map<String, PidSet> senders = new LinkedHashMap<>();
        step.heardOf()
                .ifPresent(sets -> sets.altered().stream()
                        .filter(one -> one.receiver().equals(p))
                        .forEach(one -> senders.merge(
                                ValueFormatter.text(one.message()), PidSet.of(one.sender()), PidSet::or)));
        List<String> parts = new ArrayList<>();
        senders.forEach((text, from) -> parts.add(processes(from, run.n()) + " altered to " + text));
        return parts;
    }

    static Optional<String> coins(ProcessStep cell) {
        return cell.coins().isEmpty()
                ? Optional.empty()
                : Optional.of(cell.coins().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ", cell.coins().size() == 1 ? "coin " : "coins ", "")));
    }

    /** The fields that changed, as in {@code x=1}. The field of a decision is left to {@link #output}. */
    static List<String> changes(RunView run, RunStep step, ProcessStep cell) {
        return changes(run, step, cell, Set.of());
    }

    /** The same without the fields of these names. */
    static List<String> changes(RunView run, RunStep step, ProcessStep cell, Set<String> hidden) {
        boolean decides = run.source() == RunView.Source.DECIDING && cell.outputChanged();
        List<String> parts = new ArrayList<>();
        for (int i : step.heardOf().isEmpty() ? telling(run, step) : cell.changed()) {
            String field = run.fields().get(i);
            String value = cell.values().get(i);
            if (!hidden.contains(field)
                    && !(decides && field.equals("decision") && cell.output().equals(Optional.of(value)))) {
                parts.add(field + "=" + value);
            }
        }
        return parts;
    }

    /** The fields that some process has set at the start; all of them if none has any. */
    private static List<Integer> telling(RunView run, RunStep start) {
        List<Integer> all = IntStream.range(0, run.fields().size()).boxed().toList();
        List<Integer> set = all.stream()
                .filter(i ->
                        start.cells().stream().anyMatch(cell -> cell.changed().contains(i)))
                .toList();
        return set.isEmpty() ? all : set;
    }

    static Optional<String> output(RunView run, ProcessStep cell) {
        return cell.outputChanged()
                ? Optional.of((run.source() == RunView.Source.DECIDING ? "decides " : "outputs ")
                        + cell.output().orElse("nothing"))
                : Optional.empty();
    }

    static Optional<String> thrown(ProcessStep cell) {
        return cell.thrown().map(what -> "throws " + what);
    }

    /** What does not hold in a step and did in the one before, and at the end what the run is a counterexample to. */
    static Map<String, PidSet> broken(RunView run, int index) {
        Map<String, PidSet> broken = new LinkedHashMap<>();
        List<ClaimEvaluation> truths = run.steps().get(index).truths();
        String ending = "";
        if (index == run.last() && run.violation().isPresent()) {
            ending = run.violation().get().claim();
            PidSet witnesses = PidSet.of(run.violation().get().witnesses().toArray(Pid[]::new));
            broken.put("breaks \"" + ending + "\"" + at(run, witnesses), witnesses);
        }
        for (int i = 0; i < truths.size(); i++) {
            ClaimEvaluation truth = truths.get(i);
            boolean isNew = index == 0
                    || truth.kind().equals(ClaimEvaluation.ASSUMPTION)
                    || !run.steps().get(index - 1).truths().get(i).isBroken();
            if (truth.isBroken() && isNew && !truth.name().equals(ending)) {
                PidSet witnesses = PidSet.of(truth.witnesses().toArray(Pid[]::new));
                String named = truth.kind() + " \"" + truth.name() + "\"";
                broken.put(
                        truth.status() == ClaimEvaluation.Status.THREW
                                ? named + " throws"
                                : "breaks " + named + at(run, witnesses),
                        ending.isEmpty() ? witnesses : PidSet.empty());
            }
        }
        return broken;
    }

    private static String at(RunView run, PidSet witnesses) {
        return witnesses.isEmpty() ? "" : " at " + processes(witnesses, run.n() + 1);
    }

    /** The text within so many characters, with an ellipsis if it is longer. */
    static String cut(String text, int most) {
        return width(text) <= most
                ? text
                : text.substring(0, text.offsetByCodePoints(0, fitting(text, most - 1))) + "…";
    }

    private static int fitting(String text, int most) {
        int count = 0;
        int width = 0;
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            width += width(text.codePointAt(i));
            if (width > most) {
                break;
            }
            count++;
        }
        return count;
    }

    /** In columns of a monospaced font, where East Asian scripts and emoji take two. */
    static int width(String text) {
        int width = 0;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            width += width(text.codePointAt(i));
        }
        return width;
    }

    private static int width(int c) {
        return (c >= 0x2e80 && c <= 0xd7a3) || (c >= 0xff01 && c <= 0xff60) || c >= 0x1f300 ? 2 : 1;
    }

    /** The parts on as few lines of this width as hold them; none is split. */
    static List<String> flowed(List<String> parts, String separator, int most) {
        List<String> lines = new ArrayList<>();
        for (String part : parts) {
            int last = lines.size() - 1;
            if (last >= 0 && width(lines.get(last)) + separator.length() + width(part) <= most) {
                lines.set(last, lines.get(last) + separator + part);
            } else {
                lines.add(part);
            }
        }
        return lines;
    }
}
