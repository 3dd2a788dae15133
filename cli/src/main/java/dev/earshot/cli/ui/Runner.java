package dev.earshot.cli.ui;

import dev.earshot.cli.ui.worker.Draft;
import dev.earshot.cli.ui.worker.Form;
import dev.earshot.cli.ui.worker.Json;
import dev.earshot.cli.ui.worker.Wire.Call;
import dev.earshot.cli.ui.worker.Wire.Done;
import dev.earshot.cli.ui.worker.Wire.Task;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes drafts in the worker. Where the code hangs or takes the worker down, it shows the run up to that step. */
final class Runner {
    private static final int REMEMBERED = 50;

    /** The code fails in this step of every draft that begins like the prefix; in step -1 the draft does not load. */
    private record Fault(Draft prefix, int step, String why) {}

    private final Child child;
    /** So that stepping through a run that hangs does not wait for it each time. */
    private final List<Fault> faults = new ArrayList<>();

    Runner(Child child) {
        this.child = child;
    }

    Done call(Task task, Form form, Draft... drafts) {
        return child.call(new Call(task, form, List.of(drafts)));
    }

    /** The text of the object, with the members {@code view} and, if there is one, {@code fault}. */
    String view(Json into, Draft draft, @Nullable Draft other, Form form) {
        Fault fault = known(draft);
        while (true) {
            if (fault != null) {
                into.and("fault", Json.of("step", fault.step()).and("why", fault.why()));
            }
            if (fault != null && fault.step() < 0) {
                return into.toString();
            }
            int sound = fault == null ? Draft.ROUNDS : fault.step() - 1;
            Form asked = form.with("sound", sound);
            try {
                String alone = call(Task.VIEW, asked, draft).text();
                return into.andText("view", other == null ? alone : compared(into, asked, draft, other, alone));
            } catch (Child.Failure e) {
                // each try executes less, so the loop ends
                fault = remembered(draft, Math.min(e.step, sound), e);
            }
        }
    }

    private Fault remembered(Draft draft, int step, Child.Failure failure) {
        Fault fault = new Fault(draft.first(Math.max(0, step)), step, String.valueOf(failure.getMessage()));
        if (step >= 0) {
            faults.add(0, fault);
            faults.subList(Math.min(REMEMBERED, faults.size()), faults.size()).clear();
        }
        return fault;
    }

    String export(Draft draft, Form form) {
        Fault fault = known(draft);
        return call(Task.EXPORT, fault == null ? form : form.with("faulty", fault.step()), draft)
                .text();
    }

    private String compared(Json into, Form form, Draft draft, Draft other, String alone) {
        Fault fault = known(other);
        try {
            return call(Task.VIEW, form, draft, fault == null ? other : other.first(Math.max(0, fault.step() - 1)))
                    .text();
        } catch (Child.Failure e) {
            remembered(other, e.step, e);
            into.and("note", "the other branch cannot be compared: " + e.getMessage());
            return alone;
        }
    }

    private @Nullable Fault known(Draft draft) {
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
