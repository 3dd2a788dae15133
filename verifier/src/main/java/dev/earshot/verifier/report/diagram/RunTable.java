package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A run as text for a terminal: a row for each round, a column for each process. No value is cut. A run that is too wide
 * for that has a line for each process in each round. In a large group, neighbours that have equal states and
 * do the same share a column or a line, headed as in {@code p1..p5 (5)}.
 *
 * <pre>
 *   round      | p0                     | p1                     | p2
 *   init       | x=1                    | x=0                    | x=2
 *   1 Collect  | sends (x=1 ts=0) to p0 | sends (x=0 ts=0) to p0 | sends (x=2 ts=0) to p0
 *     coord p0 | got all; vote=0        |                        |
 *   2 Propose  | sends 0 to all         |                        |
 *              | got p0; x=0            | lost p0                | got p0; x=0
 * </pre>
 *
 * <p>A line announces {@link MarkedRounds}. In those, a process also lists the silent ones that it hears of.
 */
public final class RunTable {
    /** How many columns a table takes at most, unless a terminal has another width. */
    public static final int WIDTH = 120;

    /** The most rounds times processes of an abridged table. */
    private static final int MOST_BOXES = 300;

    private static final String BAR = " | ";
    private static final String THEN = "; ";

    private enum Half {
        SEND,
        UPDATE,
        BOTH
    }

    /** What a process sends, and then what happens to it; each in parts that stay on one line. */
    private record Entry(List<String> sent, List<String> events, List<String> changes, List<String> results) {
        List<String> lines(int width, Half half) {
            List<String> parts = new ArrayList<>(half == Half.UPDATE ? List.of() : sent);
            if (half == Half.SEND) {
                return RunCaptions.flowed(parts, THEN, width);
            }
            parts.addAll(events);
            parts.addAll(RunCaptions.flowed(changes, " ", width));
            parts.addAll(results);
            return RunCaptions.flowed(parts, THEN, width);
        }
    }

    private final RunView run;
    private final StepRange window;
    private final Optional<Violation> marked;

    private final int width;
    private final Set<String> hidden;

    private RunTable(RunView run, StepRange window, Optional<Violation> marked, int width, Set<String> hidden) {
        this.hidden = hidden;
        this.width = width;
        this.marked = marked;
        this.run = run;
        this.window = window;
    }

    /** The whole run of a trace. Lines are indented by two, and the last one is ended. */
    public static String of(Trace trace) {
        return of(trace, WIDTH);
    }

    /** The whole run of a trace, within so many columns as far as its values allow. */
    public static String of(Trace trace, int width) {
        RunView run = RunView.of(trace);
        return of(run, StepRange.all(run), EarliestViolation.of(trace), width);
    }

    /** The same without some fields. A last line names those. */
    public static String without(Set<String> fields, Trace trace, int width) {
        RunView run = RunView.of(trace);
        List<String> hidden = run.fields().stream().filter(fields::contains).toList();
        RunTable table = new RunTable(run, StepRange.all(run), EarliestViolation.of(trace), width, fields);
        return table.text()
                + (hidden.isEmpty() ? "" : "  fields that play no part: " + String.join(", ", hidden) + "\n");
    }

    /** The whole run, but of a long run or a large group only the last rounds, after a line that says so. */
    public static String abridged(Trace trace, int width) {
        RunView run = RunView.of(trace);
        int first = Math.max(0, run.last() - Math.max(2, MOST_BOXES / run.n()));
        if (first == 0) {
            return of(run, StepRange.all(run), EarliestViolation.of(trace), width);
        }
        StepRange end = new StepRange(first + 1, run.last(), PidSet.all(run.n()));
        return "  the last " + (run.last() - first) + " rounds; replay shows all\n"
                + of(run, end, EarliestViolation.of(trace), width);
    }

    /** A part of a run. */
    public static String of(RunView run, StepRange window) {
        return of(run, window, Optional.empty(), WIDTH);
    }

    private static String of(RunView run, StepRange window, Optional<Violation> marked, int width) {
        return new RunTable(run, window.within(run), marked, width, Set.of()).text();
    }

    private String text() {
        return columns().orElseGet(this::list)
                + (showsSilent() ? "  silent: in the heard-of set, but with no message for this process\n" : "");
    }

    private boolean showsSilent() {
        for (RunStep step : run.steps().subList(window.firstStep(), window.lastStep() + 1)) {
            for (Pid p : window.processes()) {
                if (!RunCaptions.silent(run, step, p).isEmpty() && !isMute(step)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The lines above the first of some marked rounds that is shown; empty for other rounds. */
    private String announcement(int index) {
        return run.marked().stream()
                .filter(it -> it.contains(index) && (index == it.first() || index == window.firstStep()))
                .map(it -> "  -- " + it.sentence(run) + " --\n")
                .collect(Collectors.joining());
    }

    /** The line below the round in which the first invariant breaks; empty for other rounds. */
    private String mark(int index) {
        return marked.filter(it -> it.round() == index)
                .map(it -> "  ^ the first invariant breaks here: \"" + it.claim() + "\"   " + it.place() + "\n")
                .orElse("");
    }

    /** The blocks of processes that are alike in all these steps. */
    private List<ProcessBlock> blocks(int firstStep, int lastStep) {
        return ProcessBlock.of(
                window.processes(),
                p -> IntStream.rangeClosed(firstStep, lastStep)
                        .mapToObj(i -> List.of(
                                entry(i, p),
                                run.steps().get(i).cells().get(p.index()).values()))
                        .toList());
    }

    /** Empty if they do not fit. */
    private Optional<String> columns() {
        List<ProcessBlock> blocks = blocks(window.firstStep(), window.lastStep());
        int count = blocks.size();
        int gutter = "round".length();
        for (int i = window.firstStep(); i <= window.lastStep(); i++) {
            for (String line : heading(i)) {
                gutter = Math.max(gutter, RunCaptions.width(line));
            }
        }
        int most = (width - 2 - gutter) / count - BAR.length();
        List<String> header = new ArrayList<>(List.of("round"));
        blocks.forEach(block -> header.add(block.label()));
        List<List<String>> rows = new ArrayList<>(List.of(header));
        Map<Integer, String> marks = new HashMap<>();
        ValueInterner<String> shared = new ValueInterner<>();
        int[] widths = new int[count + 1];
        for (int i = window.firstStep(), measured = 0; i <= window.lastStep(); i++) {
            marks.merge(rows.size() - 1, announcement(i), String::concat);
            rows(i, blocks, most)
                    .forEach(row ->
                            rows.add(List.copyOf(row.stream().map(shared::of).toList())));
            if (!mark(i).isEmpty()) {
                marks.put(rows.size() - 1, mark(i));
            }
            for (; measured < rows.size(); measured++) {
                for (int column = 0; column <= count; column++) {
                    widths[column] = Math.max(
                            widths[column], RunCaptions.width(rows.get(measured).get(column)));
                }
            }
            if (2 + Arrays.stream(widths).sum() + count * BAR.length() > width) {
                return Optional.empty();
            }
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < rows.size(); i++) {
            List<String> row = rows.get(i);
            StringJoiner line = new StringJoiner(BAR, "  ", "");
            for (int column = 0; column <= count; column++) {
                line.add(row.get(column) + " ".repeat(widths[column] - RunCaptions.width(row.get(column))));
            }
            text.append(line.toString().stripTrailing()).append('\n').append(marks.getOrDefault(i, ""));
        }
        return Optional.of(text.toString());
    }

    /** All send before any receives, so the halves are aligned across the processes. Two have room for both on a line. */
    private List<List<String>> rows(int index, List<ProcessBlock> blocks, int most) {
        List<Entry> entries = new ArrayList<>();
        blocks.forEach(block -> entries.add(entry(index, block.first())));
        List<List<String>> rows = new ArrayList<>();
        for (Half half : entries.size() <= 2 ? List.of(Half.BOTH) : List.of(Half.SEND, Half.UPDATE)) {
            List<List<String>> cells =
                    entries.stream().map(entry -> entry.lines(most, half)).toList();
            int height = cells.stream().mapToInt(List::size).max().orElse(0);
            for (int line = 0; line < height; line++) {
                List<String> row = new ArrayList<>(List.of(""));
                for (List<String> cell : cells) {
                    row.add(line < cell.size() ? cell.get(line) : "");
                }
                rows.add(row);
            }
        }
        List<String> heading = heading(index);
        for (int line = 0; line < heading.size(); line++) {
            if (line == rows.size()) {
                rows.add(new ArrayList<>(Collections.nCopies(entries.size() + 1, "")));
            }
            rows.get(line).set(0, heading.get(line));
        }
        return rows;
    }

    private String list() {
        StringBuilder text = new StringBuilder();
        for (int i = window.firstStep(); i <= window.lastStep(); i++) {
            text.append(announcement(i))
                    .append("  ")
                    .append(String.join(
                            ", ", heading(i).stream().map(String::strip).toList()))
                    .append('\n');
            List<ProcessBlock> blocks = blocks(i, i);
            int names = blocks.stream()
                    .mapToInt(block -> block.label().length())
                    .max()
                    .orElse(0);
            for (ProcessBlock block : blocks) {
                int most = width - 6 - names;
                String name = block.label();
                for (String line : entry(i, block.first()).lines(most, Half.BOTH)) {
                    text.append("    ").append(name).append(" ".repeat(names + 2 - name.length()));
                    text.append(line).append('\n');
                    name = "";
                }
            }
            text.append(mark(i));
        }
        return text.toString();
    }

    /** The coordinator is named where it changes, and at the start of each phase. */
    private List<String> heading(int index) {
        RunStep step = run.steps().get(index);
        boolean named = !step.coordinators().isEmpty()
                && (step.startsPhase()
                        || index == window.firstStep()
                        || !step.coordinators()
                                .equals(run.steps().get(index - 1).coordinators()));
        List<String> lines = new ArrayList<>(List.of(RunCaptions.heading(run, step)));
        if (named) {
            lines.add("  coord " + RunCaptions.processes(step.coordinators(), run.n()));
        }
        if (isMute(step)) {
            lines.add("  nobody sends");
        }
        return lines;
    }

    /** Whether the processes would list silent senders in a round without any message. */
    private boolean isMute(RunStep step) {
        return step.heardOf().filter(heard -> heard.altered().isEmpty()).isPresent()
                && step.cells().stream().allMatch(cell -> cell.sent().isEmpty())
                && step.cells().stream()
                        .anyMatch(cell ->
                                !RunCaptions.silent(run, step, cell.process()).isEmpty());
    }

    /** In a round without any message, the heard-of set is named unless it has all processes. */
    private List<String> received(RunStep step, Pid p) {
        if (!isMute(step) || step.hasStopped(p)) {
            return RunCaptions.received(run, step, p);
        }
        PidSet heard = RunCaptions.silent(run, step, p);
        return heard.size() == run.n()
                ? List.of()
                : List.of("hears of " + (heard.isEmpty() ? "nobody" : RunCaptions.processes(heard, run.n())));
    }

    private Entry entry(int index, Pid p) {
        RunStep step = run.steps().get(index);
        ProcessStep cell = step.cells().get(p.index());
        List<String> events = new ArrayList<>(received(step, p));
        events.addAll(RunCaptions.altered(run, step, p));
        RunCaptions.coins(cell).ifPresent(events::add);
        List<String> results = new ArrayList<>();
        RunCaptions.output(run, cell).ifPresent(results::add);
        // the reason is told above the table
        cell.thrown().ifPresent(what -> results.add("throws " + what.split(":", 2)[0]));
        return new Entry(
                RunCaptions.sent(run, cell).stream()
                        .map(sent -> "sends " + sent)
                        .toList(),
                events,
                RunCaptions.changes(run, step, cell, hidden),
                results);
    }
}
