package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.report.diagram.DiagramLabels.Line;
import dev.earshot.verifier.report.diagram.RunStep.Fate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A run as a space-time diagram in SVG. Time goes down, and each process has a column. A round shows what each process
 * sends, an arrow for each message, and a box with what changed. Each sender has its own place on the top edge of a box,
 * so the marks there are the receiver's row of the heard-of matrix. Fates differ in shape, not only in colour.
 */
public final class SpaceTimeSvg {
    private static final String STYLE = XmlEscaper.resource("diagram.css");
    private static final String MARKS = XmlEscaper.resource("marks.css");

    /** The style of {@link #inline} diagrams, light and dark. A page may override its variables {@code --run-*}. */
    public static final String CSS = STYLE + MARKS + XmlEscaper.resource("pointing.css");

    /** Arrows between more processes would hide each other, so the boxes say what arrived. */
    private static final int MOST_WITH_ARROWS = 9;

    private static final int MOST_BOXES = 100_000;
    private static final int MOST_PAIRS_WITH_TITLES = 10_000;

    private static final double CHARACTER = 7.25;
    private static final int LONGEST_HEADING = 30;
    private static final int LINE = 16;
    private static final int PORT = 14;
    private static final int GAP = 14;
    private static final int MARGIN = 10;

    private final RunView run;
    private final StepRange window;
    private final boolean interactive;
    private final List<Pid> shown = new ArrayList<>();
    private final boolean arrows;
    private final List<List<DiagramLabels>> labels = new ArrayList<>();
    private final Set<Fate> fates = EnumSet.noneOf(Fate.class);
    private final StringBuilder out = new StringBuilder();

    /** The widths of the names of rounds, of a process's name in its box, of a box, and of all. */
    private final int gutter;

    private final int tag;
    private final int box;
    private final int width;

    private SpaceTimeSvg(RunView run, StepRange window, boolean interactive) {
        if (window.boxes() > MOST_BOXES) {
            throw new IllegalArgumentException((window.lastStep() - window.firstStep() + 1) + " states of "
                    + window.processes().size() + " processes are too many for a picture, which has at most "
                    + MOST_BOXES + " boxes");
        }
        this.run = run;
        this.window = window;
        this.interactive = interactive;
        window.processes().forEach(shown::add);
        this.arrows = shown.size() <= MOST_WITH_ARROWS;
        int heading = "phase 10".length();
        int sent = 0;
        int state = 6;
        for (RunStep step : run.steps().subList(window.firstStep(), window.lastStep() + 1)) {
            heading = Math.max(heading, DiagramLabels.widest(heading(step)));
            List<DiagramLabels> row = new ArrayList<>();
            for (Pid p : shown) {
                DiagramLabels cell = DiagramLabels.of(run, step, p, shown.size(), arrows && shown.size() == run.n());
                sent = Math.max(sent, DiagramLabels.widest(cell.sent()));
                state = Math.max(state, DiagramLabels.widest(cell.state()));
                row.add(cell);
            }
            labels.add(row);
        }
        this.gutter = MARGIN + pixels(heading) + GAP;
        this.tag = pixels(shown.get(shown.size() - 1).toString().length()) + 14;
        this.box =
                Math.max(Math.max(tag + pixels(state) + 8, pixels(sent) + 16), arrows ? PORT * shown.size() + 12 : 0);
        this.width = Math.max(gutter + shown.size() * (box + GAP), 440);
    }

    /**
     * A file that stands alone.
     *
     * @throws IllegalArgumentException if the window has more than 100,000 boxes
     */
    public static String file(RunView run, StepRange window) {
        return new SpaceTimeSvg(run, window.within(run), false).drawn();
    }

    /**
     * An element for a page that has {@link #CSS}; it has no ids. Each step is a group with {@code data-step}, which the
     * class {@code current} highlights. In it each box has {@code data-process}, and each pair of processes has
     * {@code data-from} and {@code data-to}, whether anything was sent or not.
     *
     * @throws IllegalArgumentException if the window has more than 100,000 boxes
     */
    public static String inline(RunView run, StepRange window) {
        return new SpaceTimeSvg(run, window.within(run), true).drawn();
    }

    /** One diagram cut into an element for each step, and one for its legend. */
    record Strips(List<String> steps, String legend, int width) {}

    static Strips strips(RunView run, StepRange window) {
        long pairs = window.boxes() * window.processes().size();
        SpaceTimeSvg diagram = new SpaceTimeSvg(run, window, pairs <= MOST_PAIRS_WITH_TITLES);
        List<String> steps = new ArrayList<>();
        for (int i = window.firstStep(); i <= window.lastStep(); i++) {
            steps.add(diagram.strip(diagram.step(i, 0)));
        }
        return new Strips(steps, diagram.strip(diagram.legend(0)), diagram.width);
    }

    /** Takes what was drawn so far. The table beside it says the same to a screen reader. */
    private String strip(int height) {
        String strip = "<svg" + size(height) + " aria-hidden=\"true\">" + out + "</svg>";
        out.setLength(0);
        return strip;
    }

    private String size(int height) {
        return " viewBox=\"0 0 " + width + " " + height + "\" width=\"" + width + "\" height=\"" + height + "\"";
    }

    private static int pixels(int characters) {
        return (int) Math.ceil(characters * CHARACTER);
    }

    private String drawn() {
        int y = 4;
        for (int i = window.firstStep(); i <= window.lastStep(); i++) {
            y = step(i, y);
        }
        int height = legend(y);
        String title = RunCaptions.title(run)
                + run.violation()
                        .map(it -> ", which breaks \"" + it.claim() + "\"")
                        .orElse("");
        String style = run.marked().isEmpty() ? STYLE : STYLE + MARKS;
        String head =
                interactive ? "" : "<title>" + XmlEscaper.escaped(title) + "</title>\n<style>\n" + style + "</style>\n";
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"earshot-run\"" + size(height)
                + " role=\"img\" aria-label=\"" + XmlEscaper.attribute(title) + "\">\n" + head
                + "<rect class=\"paper\" width=\"100%\" height=\"100%\" rx=\"6\"/>\n" + out + "</svg>\n";
    }

    /** Returns where it ends. */
    private int step(int index, int top) {
        RunStep step = run.steps().get(index);
        List<DiagramLabels> row = labels.get(index - window.firstStep());
        int sent = row.stream().mapToInt(it -> it.sent().size()).max().orElse(0);
        int lines = row.stream().mapToInt(it -> it.state().size()).max().orElse(0);
        boolean isRound = step.heardOf().isPresent();
        int tails = top + 6 + (sent == 0 ? 0 : sent * LINE + 4);
        int boxes = tails + (!isRound ? 0 : arrows ? 34 + 6 * shown.size() : 6);
        int height = Math.max(1, lines) * LINE + 8;
        Map<String, PidSet> broken = RunCaptions.broken(run, index);
        List<Line> heading = heading(step);
        int below = Math.max(boxes + height, top + heading.size() * LINE + 4);
        int bottom = below + broken.size() * LINE + (broken.isEmpty() ? 6 : 10);

        out.append(interactive ? "<g class=\"step\" data-step=\"" + index + "\">" : "<g>");
        if (interactive) {
            rect("row", 2, top, width - 4, bottom - top);
        }
        if (isRound) {
            path(step.startsPhase() ? "phase" : "rule", "M" + MARGIN + " " + top + "H" + (width - MARGIN));
        }
        for (MarkedRounds marked : run.marksOf(step)) {
            int x = marked.kind() == MarkedRounds.Kind.GOOD ? 2 : 6;
            path("edge " + style(marked), "M" + x + " " + top + "V" + bottom);
        }
        lines(heading, MARGIN, top + 6);
        if (isRound && arrows) {
            pairs(step, tails, boxes);
        }
        PidSet blamed = broken.values().stream().reduce(PidSet.empty(), PidSet::or);
        for (int column = 0; column < shown.size(); column++) {
            message(row.get(column).sent(), column, tails);
            cell(step, column, row.get(column).state(), blamed, boxes, height);
        }
        int most = (int) ((width - gutter - MARGIN) / CHARACTER);
        lines(
                broken.keySet().stream()
                        .map(text -> new Line("✗ " + text, "bad").cut(most))
                        .toList(),
                gutter,
                below + 4);
        out.append("</g>\n");
        return bottom;
    }

    private List<Line> heading(RunStep step) {
        List<Line> lines = new ArrayList<>(List.of(new Line(RunCaptions.heading(run, step), "name")));
        if (step.startsPhase() && (step.phase() != step.round() - 1 || hasPhases())) {
            lines.add(new Line("phase " + step.phase(), "note"));
        }
        if (!step.coordinators().isEmpty()) {
            lines.add(new Line("coord " + RunCaptions.processes(step.coordinators(), run.n()), "note"));
        }
        run.marksOf(step).forEach(marked -> lines.add(new Line(marked.label(), style(marked))));
        return lines.stream().map(line -> line.cut(LONGEST_HEADING)).toList();
    }

    private static String style(MarkedRounds marked) {
        return marked.kind() == MarkedRounds.Kind.GOOD ? "good-round" : "loop";
    }

    private boolean hasPhases() {
        return run.last() > 1
                && run.steps().get(1).startsPhase()
                && !run.steps().get(2).startsPhase();
    }

    private int middle(int column) {
        return gutter + column * (box + GAP) + box / 2;
    }

    private void message(List<Line> lines, int column, int bottom) {
        if (!lines.isEmpty()) {
            int length = pixels(DiagramLabels.widest(lines)) + 14;
            int top = bottom - lines.size() * LINE - 4;
            rect("message", middle(column) - length / 2, top, length, bottom - top);
            lines(lines, middle(column) - length / 2 + 7, top + 2);
        }
    }

    /** What did not arrive as it was sent is drawn last, on top. */
    private void pairs(RunStep step, int tails, int heads) {
        int count = shown.size();
        Fate[] all = new Fate[count * count];
        Arrays.setAll(all, i -> step.fate(shown.get(i % count), shown.get(i / count)));
        for (Fate fate : List.of(Fate.ABSENT, Fate.SILENT, Fate.DELIVERED, Fate.LOST, Fate.ALTERED)) {
            for (int i = 0; i < all.length; i++) {
                if (all[i] == fate) {
                    pair(step, fate, i % count, i / count, tails, heads);
                }
            }
        }
    }

    private void pair(RunStep step, Fate fate, int from, int to, int tails, int heads) {
        fates.add(fate);
        int x = middle(to) + PORT * from - PORT * (shown.size() - 1) / 2;
        int y = heads - 6;
        int start = middle(from) + 2 * to - (shown.size() - 1);
        boolean isSent = fate != Fate.SILENT && fate != Fate.ABSENT;
        String curve = "M" + start + " " + tails + "C" + start + " " + (tails + 14) + " " + x + " " + (y - 24) + " " + x
                + " " + (y - 4);
        out.append("<g class=\"").append(interactive ? "pair " : "").append(name(fate));
        if (interactive) {
            out.append("\" data-from=\"").append(shown.get(from).index());
            out.append("\" data-to=\"").append(shown.get(to).index()).append("\"><title>");
            out.append(XmlEscaper.escaped(told(step, fate, shown.get(from), shown.get(to))));
            out.append("</title>");
            path("hit", (isSent ? curve : "") + "M" + x + " " + (y - 4) + "v6");
        } else {
            out.append("\">");
        }
        if (isSent) {
            path("line", curve);
        }
        path("", mark(fate, x, y));
        out.append("</g>");
    }

    private static String name(Fate fate) {
        return fate.name().toLowerCase(Locale.ROOT);
    }

    private String told(RunStep step, Fate fate, Pid from, Pid to) {
        String pair = from + " → " + to + ": ";
        String text = step.message(from, to)
                .filter(it -> !it.isEmpty())
                .map(it -> it + ", ")
                .orElse("");
        return pair
                + text
                + (fate == Fate.ALTERED ? "altered to " + step.arrived(from, to).orElse("") : meaning(fate));
    }

    private String meaning(Fate fate) {
        boolean known = run.source() != RunView.Source.STATES_ONLY;
        return switch (fate) {
            case DELIVERED -> known ? "delivered" : "heard of";
            case LOST -> known ? "lost" : "not heard of";
            case ALTERED -> "altered";
            case SILENT -> "heard of, sent nothing";
            case ABSENT -> "not heard of, sent nothing";
        };
    }

    /** A shape around a point: an arrowhead, a cross, a diamond, a ring or a dash. */
    private static String mark(Fate fate, int x, int y) {
        return "M" + x + " " + y
                + switch (fate) {
                    case DELIVERED -> "m-4-4h8l-4 9z";
                    case LOST -> "m-4-4 8 8m0-8-8 8";
                    case ALTERED -> "m0-6 5 6-5 6-5-6z";
                    case SILENT -> "m0-2a3 3 0 1 0 .1 0z";
                    case ABSENT -> "m-2 1h4";
                };
    }

    private void cell(RunStep step, int column, List<Line> lines, PidSet blamed, int top, int height) {
        Pid p = shown.get(column);
        ProcessStep cell = step.cells().get(p.index());
        int left = middle(column) - box / 2;
        if (interactive) {
            out.append("<g class=\"cell\" data-process=\"").append(p.index()).append("\">");
        }
        boolean isBad = blamed.contains(p) || cell.thrown().isPresent();
        String style =
                isBad ? "box blamed" : cell.outputChanged() ? "box decided" : lines.isEmpty() ? "box idle" : "box";
        rect(style, left, top, box, height);
        lines(List.of(new Line(p.toString(), step.coordinators().contains(p) ? "lead" : "note")), left + 7, top + 4);
        lines(lines, left + tag, top + 4);
        out.append(interactive ? "</g>" : "");
    }

    /** Explains the marks that occur, and returns where it ends. */
    private int legend(int top) {
        int x = MARGIN;
        int y = top + 4;
        for (Fate fate : fates) {
            int length = pixels(meaning(fate).length()) + 32;
            if (x + length > width) {
                x = MARGIN;
                y += LINE;
            }
            out.append("<g class=\"key ").append(name(fate)).append("\">");
            path("", mark(fate, x + 5, y + 8));
            out.append("</g>");
            lines(List.of(new Line(meaning(fate), "note")), x + 16, y);
            x += length;
        }
        return fates.isEmpty() ? top + 4 : y + LINE + 6;
    }

    private void lines(List<Line> lines, int x, int top) {
        int y = top + 12;
        for (Line line : lines) {
            open("text", line.style())
                    .append(" x=\"")
                    .append(x)
                    .append("\" y=\"")
                    .append(y)
                    .append("\">");
            if (!line.whole().equals(line.text())) {
                out.append("<title>").append(XmlEscaper.escaped(line.whole())).append("</title>");
            }
            out.append(XmlEscaper.escaped(line.text())).append("</text>");
            y += LINE;
        }
    }

    private void rect(String style, int x, int y, int length, int height) {
        open("rect", style).append(" x=\"").append(x).append("\" y=\"").append(y);
        out.append("\" width=\"").append(length).append("\" height=\"").append(height);
        out.append("\" rx=\"5\"/>");
    }

    private void path(String style, String path) {
        open("path", style).append(" d=\"").append(path).append("\"/>");
    }

    private StringBuilder open(String element, String style) {
        out.append('<').append(element);
        return style.isEmpty() ? out : out.append(" class=\"").append(style).append('"');
    }
}
