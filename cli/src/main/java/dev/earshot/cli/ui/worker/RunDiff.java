package dev.earshot.cli.ui.worker;

import dev.earshot.specs.Pid;
import dev.earshot.verifier.report.diagram.ProcessStep;
import dev.earshot.verifier.report.diagram.RunStep;
import dev.earshot.verifier.report.diagram.RunView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;

/** What differs between two runs of one algorithm, step by step. */
final class RunDiff {
    private static final int LISTED = 200;

    private final List<JsonBuilder> rows = new ArrayList<>();
    private int count;

    RunDiff(RunView one, RunView other) {
        add(0, "n", one.n(), other.n());
        add(0, "parameters", one.schedule().parameters(), other.schedule().parameters());
        add(
                0,
                "rounds before the start",
                one.steps().get(0).round(),
                other.steps().get(0).round());
        int shared = Math.min(one.last(), other.last());
        for (int i = 0; i <= shared; i++) {
            steps(i, one.steps().get(i), other.steps().get(i), one.fields());
        }
        add(shared + 1, "rounds", one.last(), other.last());
    }

    private void steps(int index, RunStep one, RunStep other, List<String> fields) {
        List<Pid> both = IntStream.range(
                        0, Math.min(one.cells().size(), other.cells().size()))
                .mapToObj(Pid::of)
                .toList();
        add(index, "coordinators", one.coordinators(), other.coordinators());
        for (Pid p : index == 0 ? List.<Pid>of() : both) {
            add(
                    index,
                    p + " hears",
                    one.heardOf().orElseThrow().of(p),
                    other.heardOf().orElseThrow().of(p));
            for (Pid q : both) {
                if (!one.arrived(q, p).equals(other.arrived(q, p))) {
                    add(
                            index,
                            "lie from " + q + " to " + p,
                            one.arrived(q, p).orElse("none"),
                            other.arrived(q, p).orElse("none"));
                }
            }
        }
        for (Pid p : both) {
            ProcessStep left = one.cells().get(p.index());
            ProcessStep right = other.cells().get(p.index());
            add(index, "coins of " + p, left.coins(), right.coins());
            add(
                    index,
                    p + " threw",
                    left.thrown().orElse("nothing"),
                    right.thrown().orElse("nothing"));
            for (int f = 0; f < Math.min(left.values().size(), right.values().size()); f++) {
                // a difference that only stays is listed once
                if (index == 0 || left.changed().contains(f) || right.changed().contains(f)) {
                    add(
                            index,
                            fields.get(f) + " of " + p,
                            left.values().get(f),
                            right.values().get(f));
                }
            }
        }
        for (int i = 0; i < Math.min(one.truths().size(), other.truths().size()); i++) {
            add(index, one.truths().get(i).name(), status(one, i), status(other, i));
        }
    }

    private static String status(RunStep step, int row) {
        return step.truths().get(row).status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private void add(int step, String what, Object one, Object other) {
        if (!Objects.equals(one, other) && count++ < LISTED) {
            rows.add(JsonBuilder.of("step", step)
                    .and("what", what)
                    .and("one", one.toString())
                    .and("other", other.toString()));
        }
    }

    JsonBuilder json() {
        return JsonBuilder.of("rows", rows).and("count", count);
    }
}
