package dev.earshot.cli;

import dev.earshot.specs.Pid;
import dev.earshot.verifier.report.diagram.ProcessStep;
import dev.earshot.verifier.report.diagram.RunStep;
import dev.earshot.verifier.report.diagram.RunView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Draws a short run for the manual as papers do: time goes to the right, and each heard-of set is written out. */
final class HeardOfPicture {
    private static final int LEFT = 84;
    private static final int TOP = 72;
    private static final int ARROWS = 70;
    private static final int BOX = 128;
    private static final int ROW = 84;
    private static final int LINE = 15;

    /** The part of its way after which a lost message ends. */
    private static final double LOST_AT = 0.8;

    private static final String HEADER = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$d %2$d" width="%1$d" height="%2$d" role="img">
            <title>%3$s</title>
            <style>
            svg { --paper: #fff; --ink: #1d2126; --rule: #c9ced4; --box: #f4f5f3; --arrow: #2b5fad; --bad: #b3261e; --good: #dff2e6 }
            @media (prefers-color-scheme: dark) {
              svg { --paper: #1c2026; --ink: #e6e8ea; --rule: #48515c; --box: #292e36; --arrow: #8ab4f8; --bad: #ff9c93; --good: #16382a }
            }
            text { font: 13px Helvetica, Arial, sans-serif; fill: var(--ink); text-anchor: middle }
            .name { font-weight: bold }
            .heard { font-weight: bold; fill: var(--arrow) }
            .box { fill: var(--box); stroke: var(--rule) }
            .decided { fill: var(--good); stroke: var(--rule) }
            .timeline { stroke: var(--rule) }
            .delivered { stroke: var(--arrow); stroke-width: 1.5; marker-end: url(#head) }
            .lost { stroke: var(--bad); stroke-width: 1.5; stroke-dasharray: 3 3; marker-end: url(#cross) }
            </style>
            <marker id="head" overflow="visible" orient="auto"><path d="M0 0l-6 -2.5v5z" style="fill: var(--arrow)"/></marker>
            <marker id="cross" overflow="visible"><path d="M-3 -3l6 6m0 -6l-6 6" style="stroke: var(--bad); stroke-width: 1.4"/></marker>
            <rect width="100%%" height="100%%" rx="6" style="fill: var(--paper)"/>""";

    private final RunView run;
    private final StringBuilder svg = new StringBuilder();

    private HeardOfPicture(RunView run) {
        this.run = run;
    }

    static String of(RunView run, String title) {
        return new HeardOfPicture(run).draw(title);
    }

    private String draw(String title) {
        int end = startOf(run.last() + 1);
        add(HEADER, end + 12, rowOf(run.n()) - ROW / 2 + 4, title);
        for (int p = 0; p < run.n(); p++) {
            line("timeline", LEFT, rowOf(p), end, rowOf(p));
            text("name", LEFT / 2, rowOf(p) - 3, "p" + p);
            text(
                    "field",
                    LEFT / 2,
                    rowOf(p) - 3 + LINE,
                    "input " + run.schedule().inputs().get(p));
        }
        for (int round = 1; round <= run.last(); round++) {
            RunStep step = run.steps().get(round);
            text("name", startOf(round) + ARROWS + BOX / 2, 24, step.name());
            for (ProcessStep receiver : step.cells()) {
                messages(step, receiver.process(), startOf(round));
                update(step, receiver, startOf(round) + ARROWS);
            }
        }
        return svg + "</svg>\n";
    }

    private void messages(RunStep step, Pid to, int x) {
        for (int from = 0; from < run.n(); from++) {
            // the arrows to one receiver end apart, so that their heads do not overlap
            int rise = (to.index() - from) * (ROW - 12);
            int y = rowOf(from);
            RunStep.Fate fate = step.fate(Pid.of(from), to);
            if (fate == RunStep.Fate.DELIVERED) {
                line("delivered", x, y, x + ARROWS, y + rise);
            } else if (fate == RunStep.Fate.LOST) {
                line("lost", x, y, x + (int) (LOST_AT * ARROWS), y + (int) (LOST_AT * rise));
            }
        }
    }

    private void update(RunStep step, ProcessStep process, int x) {
        List<String> changes = new ArrayList<>();
        for (int field : process.changed()) {
            changes.add(run.fields().get(field) + " = " + process.values().get(field));
        }
        String heard = step.heardOf().orElseThrow().of(process.process()).stream()
                .map(Pid::toString)
                .collect(Collectors.joining(", ", "HO = {", "}"));
        int y = rowOf(process.process().index());
        add(
                "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"72\" rx=\"5\"/>",
                process.output().isPresent() ? "decided" : "box", x, y - 36, BOX);
        int first = y + 4 - changes.size() * LINE / 2;
        text("heard", x + BOX / 2, first, heard);
        for (int i = 0; i < changes.size(); i++) {
            text("field", x + BOX / 2, first + (i + 1) * LINE, changes.get(i));
        }
    }

    private static int startOf(int round) {
        return LEFT + (round - 1) * (ARROWS + BOX);
    }

    private static int rowOf(int process) {
        return TOP + process * ROW;
    }

    private void line(String style, int fromX, int fromY, int toX, int toY) {
        add("<path class=\"%s\" d=\"M%d %dL%d %d\"/>", style, fromX, fromY, toX, toY);
    }

    private void text(String style, int x, int y, String text) {
        add("<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>", style, x, y, text);
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
