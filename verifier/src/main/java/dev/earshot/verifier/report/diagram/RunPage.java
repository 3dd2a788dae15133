package dev.earshot.verifier.report.diagram;

import static dev.earshot.verifier.report.diagram.XmlEscaper.escaped;

import dev.earshot.specs.Pid;
import dev.earshot.specs.engine.plumbing.PageStyle;
import dev.earshot.specs.engine.plumbing.PageTable;
import dev.earshot.specs.engine.plumbing.PageTable.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A run in HTML, to step through. Each round of the diagram is the label of a radio button, and the style sheet shows the
 * states, messages and truths of the checked one. So it works by keyboard without a script, and loads nothing.
 */
public final class RunPage {
    /** The style of a {@link #fragment}. */
    public static final String CSS = PageStyle.CSS + SpaceTimeSvg.CSS + XmlEscaper.resource("stepper.css");

    private static final int TEXT_SIZE = 12;

    private final RunView run;
    private final StepRange window;
    private final String id;
    private final StringBuilder out = new StringBuilder();

    private RunPage(RunView run, StepRange window, String id) {
        this.run = run;
        this.window = window.within(run);
        this.id = XmlEscaper.attribute(id);
    }

    /**
     * A whole file, which opens at the first step.
     *
     * @throws IllegalArgumentException if the window is too large to be drawn
     */
    public static String html(RunView run, StepRange window) {
        RunPage page = new RunPage(run, window, "run");
        String title = escaped(RunCaptions.title(run));
        String ending = run.violation()
                .map(it -> "<p class=\"ending\">✗ <b>" + escaped(it.claim()) + "</b>: " + escaped(it.falsePart())
                        + (it.place().isEmpty() ? "" : " (" + escaped(it.place()) + ")") + "</p>\n")
                .orElse("");
        String start = run.schedule().start().isPresent() ? "<p>The first state may be unreachable.</p>\n" : "";
        return """
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta name="color-scheme" content="light dark">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
                <link rel="icon" href="data:,">
                <title>%s · Earshot</title>
                <style>
                %s</style>
                </head>
                <body class="earshot-run run-page">
                <h1>%s</h1>
                %s%s%s</body>
                </html>
                """.formatted(title, CSS, title, ending, start, page.stepper(page.window.firstStep(), true));
    }

    /**
     * An element for a page that has {@link #CSS}. It opens at the last step.
     *
     * @param id what its ids begin with, unique on the page
     * @throws IllegalArgumentException if the window is too large to be drawn
     */
    public static String fragment(RunView run, StepRange window, String id) {
        RunPage page = new RunPage(run, window, id);
        return page.stepper(page.window.lastStep(), false);
    }

    private String stepper(int checked, boolean focused) {
        SpaceTimeSvg.Strips diagram = SpaceTimeSvg.strips(run, window);
        out.append("<div class=\"earshot-run stepper\" tabindex=\"-1\" role=\"radiogroup\" aria-label=\"")
                .append(XmlEscaper.attribute(RunCaptions.title(run)));
        out.append("\">\n<p class=\"note\">").append(part());
        run.marked()
                .forEach(it -> out.append("<b>")
                        .append(escaped(capitalised(it.sentence(run))))
                        .append(".</b> "));
        out.append("Click a round, then step with the arrow keys.</p>\n").append(diagram.legend());
        for (int i = window.firstStep(); i <= window.lastStep(); i++) {
            String name =
                    XmlEscaper.attribute(RunCaptions.heading(run, run.steps().get(i)));
            out.append("<label class=\"turn\"><input type=\"radio\" name=\"%s\" id=\"%s-%s\" aria-label=\"%s\""
                    .formatted(id, id, i, name));
            out.append(" aria-describedby=\"%s-%s-shown\"".formatted(id, i));
            out.append(i != checked ? ">" : focused ? " checked autofocus>" : " checked>");
            out.append(diagram.steps().get(i - window.firstStep())).append("</label>\n");
            panel(i);
        }
        return PageStyle.drawing(diagram.width(), out + "</div>");
    }

    private static String capitalised(String sentence) {
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }

    /** Says so if something is left out. */
    private String part() {
        String rounds = window.firstStep() == 0 && window.lastStep() == run.last()
                ? ""
                : "Rounds "
                        + Math.max(
                                run.steps().get(window.firstStep()).round(),
                                run.steps().get(0).round() + 1) + " to "
                        + run.steps().get(window.lastStep()).round() + " are shown. ";
        return rounds
                + (window.processes().size() == run.n()
                        ? ""
                        : window.processes().size() + " of " + run.n() + " processes are shown. ");
    }

    private void panel(int index) {
        RunStep step = run.steps().get(index);
        out.append("<div class=\"panel\" id=\"%s-%s-shown\"><p class=\"controls\">".formatted(id, index));
        button("first", index, window.firstStep());
        button("back", index, index - 1);
        button("next", index, index + 1);
        button("last", index, window.lastStep());
        out.append("<b>").append(escaped(title(step))).append("</b></p>\n");
        table(index);
        truths(step);
        out.append("</div>\n");
    }

    private String title(RunStep step) {
        if (step.heardOf().isEmpty()) {
            return run.schedule().start().isEmpty() ? "The initial state" : "The first state";
        }
        return "After round " + step.round() + (step.name().isEmpty() ? "" : ", " + step.name());
    }

    private void button(String text, int from, int to) {
        boolean leads = to != from && to >= window.firstStep() && to <= window.lastStep();
        out.append(leads ? "<label for=\"%s-%s\">%s</label>".formatted(id, to, text) : "<span>" + text + "</span>");
    }

    /** @param cells by process, as HTML */
    private record Column(String title, List<String> cells) {}

    private Column column(String title, RunStep step, Function<ProcessStep, String> html) {
        List<String> cells = new ArrayList<>();
        window.processes().forEach(p -> cells.add(html.apply(step.cells().get(p.index()))));
        return new Column(title, cells);
    }

    /** A row for each process, without the columns that would be empty. */
    private void table(int index) {
        RunStep step = run.steps().get(index);
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < run.fields().size(); i++) {
            int field = i;
            columns.add(column(run.fields().get(i), step, cell -> value(index, cell, field)));
        }
        if (run.source() == RunView.Source.OUTPUTTING) {
            columns.add(column("output", step, cell -> escaped(cell.output().orElse(""))));
        }
        columns.add(column("sent", step, cell -> escaped(String.join("; ", RunCaptions.sent(run, cell)))));
        step.heardOf()
                .ifPresent(sets -> columns.add(column("heard of", step, cell -> {
                    String heard = RunCaptions.processes(sets.of(cell.process()), run.n());
                    return step.hasStopped(cell.process()) ? "stopped" : heard.isEmpty() ? "none" : heard;
                })));
        columns.add(column("events", step, cell -> escaped(String.join("; ", events(step, cell)))));
        columns.removeIf(column -> column.cells().stream().allMatch(String::isEmpty));
        List<Cell> headings = new ArrayList<>(List.of(Cell.of("")));
        columns.forEach(column -> headings.add(new Cell(escaped(column.title()), "")));
        PageTable table = new PageTable("", TEXT_SIZE, headings);
        int row = 0;
        for (Pid p : window.processes()) {
            List<Cell> cells = new ArrayList<>(List.of(Cell.of(p.toString())));
            for (Column column : columns) {
                cells.add(new Cell(column.cells().get(row), ""));
            }
            table.add("", cells);
            row++;
        }
        out.append(table.html());
    }

    private List<String> events(RunStep step, ProcessStep cell) {
        List<String> events = new ArrayList<>();
        if (run.source() != RunView.Source.STATES_ONLY) {
            events.addAll(RunCaptions.received(run, step, cell.process()));
        }
        events.addAll(RunCaptions.altered(run, step, cell.process()));
        RunCaptions.coins(cell).ifPresent(events::add);
        RunCaptions.thrown(cell).ifPresent(events::add);
        return events;
    }

    private String value(int index, ProcessStep cell, int field) {
        if (cell.values().isEmpty()) {
            return "";
        }
        String now = escaped(cell.values().get(field));
        if (index == 0 || !cell.changed().contains(field)) {
            return now;
        }
        ProcessStep before =
                run.steps().get(index - 1).cells().get(cell.process().index());
        return "<mark>" + escaped(before.values().get(field)) + " → <b>" + now + "</b></mark>";
    }

    /** What is broken comes first, with its reason. */
    private void truths(RunStep step) {
        if (!step.truths().isEmpty()) {
            out.append(step.truths().stream()
                    .sorted(Comparator.comparing(truth -> !truth.isBroken()))
                    .map(RunPage::truth)
                    .collect(Collectors.joining("", "<ul class=\"truths\">", "</ul>\n")));
        }
    }

    private static String truth(ClaimEvaluation truth) {
        String value = truth.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String name = escaped(truth.name()) + " <i>" + truth.kind() + ", " + value + "</i>";
        if (truth.isBroken()) {
            return "<li class=\"broken\">✗ " + name + " <i>" + escaped(truth.place()) + "</i><div>"
                    + escaped(truth.detail()) + "</div></li>";
        }
        return (truth.status() == ClaimEvaluation.Status.TRUE ? "<li class=\"holds\">✓ " : "<li>– ") + name + "</li>";
    }
}
