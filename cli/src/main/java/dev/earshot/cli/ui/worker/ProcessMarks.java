package dev.earshot.cli.ui.worker;

import dev.earshot.verifier.report.diagram.ProcessStep;
import dev.earshot.verifier.report.diagram.RunView;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Says which processes of a run have crashed, and which end it without a result.
 *
 * <p>A process that is not heard in the last rounds may only be slow. It has crashed if that is known to last: in the
 * loop of a lasso, under a preset that cuts it off, in an observed run in which it has stopped, or in a synchronous system.
 */
final class ProcessMarks {
    private final ScheduleDraft draft;
    private final RunView run;

    private ProcessMarks(ScheduleDraft draft, RunView run) {
        this.draft = draft;
        this.run = run;
    }

    /** For each process, {@code crashed} is the step from which nobody else hears it, if it has crashed. */
    static List<JsonBuilder> of(ScheduleDraft draft, RunView run) {
        ProcessMarks marks = new ProcessMarks(draft, run);
        return IntStream.range(0, draft.n()).mapToObj(marks::json).toList();
    }

    private JsonBuilder json(int p) {
        ProcessStep last = run.steps().get(run.last()).cells().get(p);
        return JsonBuilder.of("crashed", hasCrashed(p) ? unheardFrom(p) : null)
                .and("undecided", last.output().isEmpty());
    }

    private boolean hasCrashed(int p) {
        int rounds = draft.rounds().size();
        if (draft.n() == 1 || unheardFrom(p) > rounds) {
            return false;
        }
        if (draft.onward().cutsOff(rounds, p) || draft.rounds().get(rounds - 1).hasStopped(p)) {
            return true;
        }
        int since = run.loop().map(loop -> loop.first()).orElse(run.synchronous() ? rounds : 0);
        // where nobody hears anybody, the network has failed
        return unheardFrom(p) <= since && IntStream.range(0, draft.n()).anyMatch(q -> unheardFrom(q) > since);
    }

    /** The first step from which no other process hears p; one beyond the end if the last round has one that does. */
    private int unheardFrom(int p) {
        int step = draft.rounds().size();
        while (step > 0 && !isHeard(draft.rounds().get(step - 1), p)) {
            step--;
        }
        return step + 1;
    }

    private boolean isHeard(ScheduleDraft.Round round, int p) {
        int n = draft.n();
        return IntStream.range(0, n).anyMatch(q -> q != p && round.hears(q * n + p));
    }
}
