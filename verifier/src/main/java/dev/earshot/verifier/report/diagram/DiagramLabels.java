package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Pid;
import java.util.ArrayList;
import java.util.List;

/**
 * The lines that a diagram shows of one process in one step, uncut.
 *
 * @param sent above the arrows
 * @param state in the box below them
 */
record DiagramLabels(List<Line> sent, List<Line> state) {
    /** The characters of a line, unless the columns are few; a longer one is cut. */
    private static final int LONGEST = 30;

    /** The characters that few columns share. */
    private static final int ALL_COLUMNS = 112;

    private static final int MOST_SENT = 4;
    private static final int MOST_IN_STATE = 8;

    /** @param style the class of its element */
    record Line(String text, String style, String whole) {
        Line(String text, String style) {
            this(text, style, text);
        }

        Line cut(int most) {
            return new Line(RunCaptions.cut(text, most), style, whole);
        }
    }

    /**
     * @param columns how many processes are shown
     * @param allArrows whether the arrows say all that the process received
     */
    static DiagramLabels of(RunView run, RunStep step, Pid p, int columns, boolean allArrows) {
        int width = columns <= 4 ? 24 : 12;
        int longest = Math.max(LONGEST, ALL_COLUMNS / Math.max(2, columns));
        ProcessStep cell = step.cells().get(p.index());
        List<Line> sent = new ArrayList<>();
        if (run.source() != RunView.Source.STATES_ONLY) {
            for (ProcessStep.Sent one : cell.sent()) {
                String to = RunCaptions.processes(one.to(), run.n());
                sent.add(new Line(
                        allArrows && cell.sent().size() == 1 ? one.text() : "to " + to + ": " + one.text(), ""));
            }
        }
        List<Line> state = new ArrayList<>();
        if (!allArrows) {
            RunCaptions.received(run, step, p).forEach(text -> state.add(new Line(text, "note")));
        }
        RunCaptions.altered(run, step, p).forEach(text -> state.add(new Line(text, "lie")));
        RunCaptions.coins(cell).ifPresent(text -> state.add(new Line(text, "note")));
        RunCaptions.flowed(RunCaptions.changes(run, step, cell), " ", width)
                .forEach(text -> state.add(new Line(text, "")));
        List<Line> shown = atMost(state, MOST_IN_STATE);
        RunCaptions.output(run, cell).ifPresent(text -> shown.add(new Line(text, "output")));
        RunCaptions.thrown(cell).ifPresent(text -> shown.add(new Line(text, "bad")));
        return new DiagramLabels(
                atMost(sent, MOST_SENT).stream().map(line -> line.cut(longest)).toList(),
                shown.stream().map(line -> line.cut(longest)).toList());
    }

    private static List<Line> atMost(List<Line> lines, int most) {
        if (lines.size() <= most) {
            return lines;
        }
        List<Line> shown = new ArrayList<>(lines.subList(0, most - 1));
        List<String> rest =
                lines.subList(most - 1, lines.size()).stream().map(Line::whole).toList();
        shown.add(new Line("… " + rest.size() + " more", "note", String.join("; ", rest)));
        return shown;
    }

    static int widest(List<Line> lines) {
        return lines.stream()
                .mapToInt(line -> RunCaptions.width(line.text()))
                .max()
                .orElse(0);
    }
}
