package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.InputException;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.RecordedLasso;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.report.diagram.ClaimEvaluation;
import dev.earshot.verifier.report.diagram.MarkedRounds;
import dev.earshot.verifier.report.diagram.ProcessStep;
import dev.earshot.verifier.report.diagram.RunPage;
import dev.earshot.verifier.report.diagram.RunView;
import dev.earshot.verifier.report.diagram.SpaceTimeSvg;
import dev.earshot.verifier.report.diagram.StepRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the whole run as the text of a file, which the browser saves. */
final class RunExporter {
    private enum Format {
        ITF,
        SVG,
        HTML,
        JUNIT
    }

    private RunExporter() {}

    /** The field {@code faulty} is a step in which the code is known to hang, or to end its process. */
    static JsonBuilder of(LoadedDraft loaded, RequestForm form) {
        Protocol<?> protocol = loaded.protocol();
        Format format = form.choice("format", Format.class);
        if (format == Format.ITF || format == Format.JUNIT) {
            protocol.brokenConstraint(loaded.draft().n()).ifPresent(broken -> {
                throw new InputException("this run cannot be saved for replay, since " + protocol.name() + " requires "
                        + broken + "; change n or the parameters, or save it as SVG or HTML");
            });
        }
        if (form.has("faulty")) {
            if (format != Format.ITF) {
                throw new InputException("this run cannot be executed to its end; save it as ITF, or end it earlier");
            }
            return file(
                    protocol.name() + ".itf.json",
                    ItfWriter.write(protocol, loaded.failingIn(form.number("faulty", 0, ScheduleDraft.ROUNDS))));
        }
        RunView run = loaded.executed();
        return switch (format) {
            case ITF -> file(protocol.name() + ".itf.json", ItfWriter.write(protocol, whole(protocol, run)));
            case SVG -> file(protocol.name() + ".svg", SpaceTimeSvg.file(run, StepRange.all(run)));
            case HTML -> file(protocol.name() + ".html", RunPage.html(run, StepRange.all(run)));
            case JUNIT ->
                file(
                        JunitTestGenerator.name(protocol) + ".java",
                        JunitTestGenerator.of(protocol, trace(protocol, run)));
        };
    }

    private static JsonBuilder file(String name, String text) {
        return JsonBuilder.of("name", name).and("text", text);
    }

    /** The run up to a violation, preferably one that begins in its last step. */
    private static Trace trace(Protocol<?> protocol, RunView run) {
        Trace trace = executed(protocol, run);
        RunView again = RunView.of(trace);
        for (int i = 0; i <= again.last(); i++) {
            if (i > run.last() || !values(again, i).equals(values(run, i))) {
                throw new InputException("the code is not deterministic, so this run cannot be saved for replay;"
                        + " save it as SVG or HTML, and use coin() for randomness");
            }
        }
        return trace;
    }

    private static List<List<String>> values(RunView run, int step) {
        return run.steps().get(step).cells().stream().map(ProcessStep::values).toList();
    }

    /** Those under which the claim or termination breaks. */
    private static Stream<String> names(Protocol<?> protocol, ClaimEvaluation truth, RunView run) {
        return protocol.spec().terminations().stream()
                .filter(good -> good.name().equals(truth.name()))
                .findFirst()
                .map(good -> FalseConjuncts.names(good, run.schedule()))
                .orElseGet(() -> Stream.of(truth.name()));
    }

    private static Trace executed(Protocol<?> protocol, RunView run) {
        return run.steps().get(run.last()).truths().stream()
                .filter(truth -> truth.isBroken() && truth.status() == ClaimEvaluation.Status.FALSE)
                .flatMap(truth -> names(protocol, truth, run))
                .map(name -> Trace.execute(protocol, run.schedule(), name))
                .filter(trace -> trace.violation().isPresent() && isWhole(trace, run))
                .findFirst()
                .orElseGet(() -> Trace.execute(protocol, run.schedule()));
    }

    private static boolean isWhole(Trace trace, RunView run) {
        return trace.schedule().rounds().size() == run.schedule().rounds().size();
    }

    /** Recorded states end at the violation, so a run that goes on after it is saved without them, unless it is a lasso. */
    private static Trace whole(Protocol<?> protocol, RunView run) {
        Optional<MarkedRounds> loop = run.loop();
        if (loop.isPresent()) {
            return RecordedLasso.whole(protocol, run.schedule())
                    .withLoop(loop.get().first() - 1);
        }
        try {
            Trace trace = trace(protocol, run);
            return isWhole(trace, run) ? trace : new Trace(run.schedule(), List.of(), List.of(), trace.violation());
        } catch (ProtocolException claimThrew) {
            return new Trace(run.schedule(), List.of(), List.of(), Optional.empty());
        }
    }
}
