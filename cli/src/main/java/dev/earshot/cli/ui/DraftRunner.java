package dev.earshot.cli.ui;

import dev.earshot.cli.ui.worker.JsonBuilder;
import dev.earshot.cli.ui.worker.RequestForm;
import dev.earshot.cli.ui.worker.ScheduleDraft;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.cli.ui.worker.WorkerChannel.Task;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes drafts in the worker. Where the code hangs or takes the worker down, it shows the run up to that step. */
final class DraftRunner {
    private static final int REMEMBERED = 50;

    /** The code fails in this step of every draft that begins like the prefix; in step -1 the draft does not load. */
    private record Fault(ScheduleDraft prefix, int step, String why) {}

    private final WorkerProcess child;
    /** So that stepping through a run that hangs does not wait for it each time. */
    private final List<Fault> faults = new ArrayList<>();

    DraftRunner(WorkerProcess child) {
        this.child = child;
    }

    Done call(Task task, RequestForm form, ScheduleDraft... drafts) {
        return child.call(new Call(task, form, List.of(drafts)));
    }

    /** The text of the object, with the members {@code view} and, if there is one, {@code fault}. */
    String view(JsonBuilder into, ScheduleDraft draft, @Nullable ScheduleDraft other, RequestForm form) {
        Fault fault = known(draft);
        while (true) {
            if (fault != null) {
                into.and("fault", JsonBuilder.of("step", fault.step()).and("why", fault.why()));
            }
            if (fault != null && fault.step() < 0) {
                return into.toString();
            }
            int sound = fault == null ? ScheduleDraft.ROUNDS : fault.step() - 1;
            RequestForm asked = form.with("sound", sound);
            try {
                String alone = call(Task.VIEW, asked, draft).text();
                return into.andText("view", other == null ? alone : compared(into, asked, draft, other, alone));
            } catch (WorkerProcess.Failure e) {
                // each try executes less, so the loop ends
                fault = remembered(draft, Math.min(e.step, sound), e);
            }
        }
    }

    private Fault remembered(ScheduleDraft draft, int step, WorkerProcess.Failure failure) {
        Fault fault = new Fault(draft.first(Math.max(0, step)), step, String.valueOf(failure.getMessage()));
        if (step >= 0) {
            faults.add(0, fault);
            faults.subList(Math.min(REMEMBERED, faults.size()), faults.size()).clear();
        }
        return fault;
    }

    String export(ScheduleDraft draft, RequestForm form) {
        Fault fault = known(draft);
        return call(Task.EXPORT, fault == null ? form : form.with("faulty", fault.step()), draft)
                .text();
    }

    private String compared(
            JsonBuilder into, RequestForm form, ScheduleDraft draft, ScheduleDraft other, String alone) {
        Fault fault = known(other);
        try {
            return call(Task.VIEW, form, draft, fault == null ? other : other.first(Math.max(0, fault.step() - 1)))
                    .text();
        } catch (WorkerProcess.Failure e) {
            remembered(other, e.step, e);
            into.and("note", "the other branch cannot be compared: " + e.getMessage());
            return alone;
        }
    }

    private @Nullable Fault known(ScheduleDraft draft) {
        return faults.stream()
                .filter(fault -> draft.first(fault.step()).equals(fault.prefix()))
                .findFirst()
                .orElse(null);
    }

    /** The next call loads the classes anew. */
    void renew() {
        child.renew();
        faults.clear();
    }
}
