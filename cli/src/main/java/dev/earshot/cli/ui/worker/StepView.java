package dev.earshot.cli.ui.worker;

import dev.earshot.cli.options.ValueText;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.explore.search.LassoCheck;
import dev.earshot.verifier.report.diagram.ClaimEvaluation;
import dev.earshot.verifier.report.diagram.MarkedRounds;
import dev.earshot.verifier.report.diagram.ProcessStep;
import dev.earshot.verifier.report.diagram.RunStep;
import dev.earshot.verifier.report.diagram.RunView;
import dev.earshot.verifier.report.diagram.SpaceTimeSvg;
import dev.earshot.verifier.report.diagram.StepRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** All that the page shows of a draft at one step. Its size does not grow with the number of rounds. */
final class StepView {
    /** The diagram has about so many arrows, which a browser lays out at once. */
    private static final int ARROWS = 500;

    private static final int FEWEST_ROUNDS = 8;
    private static final int MOST_ROUNDS = 20;

    private final LoadedDraft loaded;
    private final ScheduleDraft draft;
    private final Protocol<?> protocol;
    private final @Nullable RunView run;
    private final int at;
    private final StepRange window;

    /** @param run what was executed, which may end before the draft does */
    StepView(LoadedDraft loaded, @Nullable RunView run, RequestForm form) {
        this.loaded = loaded;
        this.draft = loaded.draft();
        this.protocol = loaded.protocol();
        this.run = run;
        this.at = Math.min(
                form.number("at", 0, ScheduleDraft.ROUNDS), draft.rounds().size());
        int length = Math.max(FEWEST_ROUNDS, Math.min(MOST_ROUNDS, ARROWS / (draft.n() * draft.n())));
        int first = Math.max(0, (run == null ? 0 : Math.min(at, run.last())) - 1) / length * length;
        this.window = new StepRange(first, first + length, PidSet.all(draft.n()));
    }

    String diagram(RunView of) {
        return SpaceTimeSvg.inline(of, window);
    }

    JsonBuilder json() {
        Map<String, String> meanings = Protocol.parameterTexts(protocol.type());
        List<JsonBuilder> parameters = new ArrayList<>();
        protocol.parameters()
                .forEach((name, value) -> parameters.add(
                        JsonBuilder.of("name", name).and("value", value).and("meaning", meanings.get(name))));
        JsonBuilder json = JsonBuilder.of("name", protocol.name())
                .and("n", draft.n())
                .and("parameters", parameters)
                .and("constraint", protocol.brokenConstraint(draft.n()).orElse(null))
                .and("inputs", draft.inputs())
                .and("rounds", draft.rounds().size())
                .and("offset", draft.offset())
                .and("phase", protocol.roundOrder().perPhase())
                .and("at", at)
                .and("fields", protocol.fields().names())
                .and("altering", protocol.isAltered())
                .and("predicates", RandomRounds.names(protocol, draft.n()))
                .and("onward", draft.onward().texts(draft.rounds().size()))
                .and("goals", SearchTask.goals(protocol))
                .and("start", start())
                .and("round", at == 0 ? null : round());
        if (run != null) {
            json.and("diagram", diagram(run))
                    .and(
                            "window",
                            JsonBuilder.of("first", window.firstStep())
                                    .and("last", Math.min(window.lastStep(), run.last())))
                    .and("marked", marked(run))
                    .and(
                            "dropped",
                            loaded.lasso().flatMap(LassoCheck.Result::doubt).orElse(null))
                    .and("processes", ProcessMarks.of(draft, run))
                    .and("executed", run.last())
                    .and("thrown", thrown(run))
                    .and("sharing", loaded.sharing())
                    .and("truths", truths(run))
                    .and("state", at > run.last() ? null : state(run.steps().get(at)));
        }
        return json;
    }

    private List<JsonBuilder> marked(RunView run) {
        return run.marked().stream()
                .map(it -> JsonBuilder.of("first", it.first()).and("text", sentence(it, run)))
                .toList();
    }

    /** A lasso does not record its termination, so among several the sentence names those that it misses. */
    private String sentence(MarkedRounds marked, RunView run) {
        return loaded.lasso()
                .filter(any -> marked.kind() == MarkedRounds.Kind.LOOP
                        && protocol.spec().terminations().size() > 1)
                .map(lasso -> marked.sentence(run, lasso.goals()))
                .orElseGet(() -> marked.sentence(run));
    }

    private @Nullable JsonBuilder start() {
        ScheduleDraft.Start start = draft.start();
        if (start == null) {
            return null;
        }
        PidSet alive = PidSet.ofBits(start.alive());
        return JsonBuilder.of("now", texts(loaded.setup().start().orElseThrow().now()))
                .and("initial", texts(loaded.setup().start().orElseThrow().initial()))
                .and("alive", processes().stream().map(alive::contains).toList());
    }

    private static List<List<String>> texts(List<List<Object>> states) {
        return states.stream()
                .map(state -> state.stream().map(ValueText::of).toList())
                .toList();
    }

    private List<Pid> processes() {
        return IntStream.range(0, draft.n()).mapToObj(Pid::of).toList();
    }

    /** A round that was not executed has its matrix, so that it can be edited. */
    private JsonBuilder round() {
        RunStep step = run == null || at > run.last() ? null : run.steps().get(at);
        ScheduleDraft.Round round = draft.rounds().get(at - 1);
        List<JsonBuilder> pairs = new ArrayList<>();
        for (Pid to : processes()) {
            for (Pid from : processes()) {
                JsonBuilder pair = JsonBuilder.of("heard", round.hears(pairs.size()))
                        .and("lie", round.lies().get(pairs.size()));
                pairs.add(
                        step == null
                                ? pair
                                : pair.and("fate", step.fate(from, to).name().toLowerCase(Locale.ROOT))
                                        .and("sent", step.message(from, to).orElse(null)));
            }
        }
        List<JsonBuilder> coordinators = new ArrayList<>();
        for (int number : step == null ? List.<Integer>of() : step.coordinatorNumbers()) {
            // a schedule has no choice for a negative number
            if (number >= 0) {
                coordinators.add(JsonBuilder.of("number", number)
                        .and("process", loaded.setup().coordination().of(number).index()));
            }
        }
        return JsonBuilder.of("name", protocol.roundName(draft.offset() + at - 1))
                .and("pairs", pairs)
                .and("coordinators", coordinators);
    }

    private static List<JsonBuilder> state(RunStep step) {
        return step.cells().stream()
                .map(cell -> JsonBuilder.of("values", cell.values())
                        .and("changed", cell.changed())
                        .and("output", cell.output().orElse(null))
                        .and("coins", cell.coins()))
                .toList();
    }

    /** The first exception of a process. */
    private @Nullable JsonBuilder thrown(RunView run) {
        for (int i = 0; i <= run.last(); i++) {
            for (ProcessStep cell : run.steps().get(i).cells()) {
                if (cell.thrown().isPresent()) {
                    return JsonBuilder.of("step", i)
                            .and(
                                    "why",
                                    "the code of " + cell.process() + " threw "
                                            + cell.thrown().get() + placeOfThrow(i));
                }
            }
        }
        return null;
    }

    /** A view has only the text of an exception, so the run is executed again. */
    private String placeOfThrow(int step) {
        try {
            loaded.after(step).checkOutputs();
            return "";
        } catch (StepException e) {
            return WorkbenchWorker.place(
                    Objects.requireNonNullElse(e.getCause(), e).getStackTrace());
        }
    }

    /** The field {@code first} is the first step in which a claim is broken, or a reachable one is true. */
    private List<JsonBuilder> truths(RunView run) {
        List<JsonBuilder> rows = new ArrayList<>();
        for (ClaimEvaluation stated : run.steps().get(0).truths()) {
            int row = rows.size();
            List<ClaimEvaluation> all =
                    run.steps().stream().map(step -> step.truths().get(row)).toList();
            boolean isGoal = stated.kind().equals("reachable");
            ClaimEvaluation here = at < all.size() ? all.get(at) : null;
            int first = IntStream.range(0, all.size())
                    .filter(i ->
                            all.get(i).isBroken() || (isGoal && all.get(i).status() == ClaimEvaluation.Status.TRUE))
                    .findFirst()
                    .orElse(-1);
            JsonBuilder json = JsonBuilder.of("name", stated.name())
                    .and("kind", stated.kind())
                    .and("place", stated.place())
                    .and("first", first)
                    .and("broken", first >= 0 && all.get(first).isBroken())
                    .and("atStart", status(stated))
                    .and(
                            "strip",
                            all.subList(window.firstStep(), Math.min(window.lastStep() + 1, all.size())).stream()
                                    .map(StepView::status)
                                    .toList());
            if (here != null && here.isBroken()) {
                json.and("detail", here.detail())
                        .and(
                                "witnesses",
                                here.witnesses().stream().map(Pid::index).toList());
            }
            rows.add(json);
        }
        return rows;
    }

    private static String status(ClaimEvaluation truth) {
        return truth.status().name().toLowerCase(Locale.ROOT);
    }
}
