package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.report.diagram.RunView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Hands each call to the class that answers it. */
final class TaskDispatcher {
    /** A run and the one that it is compared with. */
    private static final int KEPT = 2;

    private final Console console;
    private final CodeLocation code;
    private final IntConsumer progress;
    private final FalseConjuncts conjuncts;
    private final VerifyTask verdicts;
    private final List<LoadedDraft> recent = new ArrayList<>();
    private @Nullable ClassPath classes;

    TaskDispatcher(Console console, CodeLocation code, IntConsumer progress, Consumer<String> activity) {
        this.console = console;
        this.code = code;
        this.progress = progress;
        this.conjuncts = new FalseConjuncts(console.directory());
        this.verdicts = new VerifyTask(console, activity);
    }

    Done answer(Call call) {
        RequestForm form = call.form();
        return switch (call.task()) {
            case PROTOCOLS -> done(DraftFactory.protocols(classes()));
            case CREATE -> new Done("", List.of(DraftFactory.create(classes(), form)));
            case READ -> DraftFactory.read(console, classes(), form);
            case EDIT -> edited(call.drafts().get(0), form);
            case VIEW -> done(view(call));
            case EXPLAIN -> done(conjuncts.of(loaded(call, 0), form));
            case EXPORT -> done(RunExporter.of(loaded(call, 0), form));
            case SEARCH -> SearchTask.find(loaded(call, 0), form);
            case VERIFY -> verdicts.of(fresh(), form);
        };
    }

    private static Done done(JsonBuilder json) {
        return new Done(json.toString(), List.of());
    }

    private Done edited(ScheduleDraft draft, RequestForm form) {
        DraftEditor editor = new DraftEditor(loaded(draft), form);
        // refuses texts that are no values
        ScheduleDraft edited = loaded(editor.apply()).draft();
        return new Done(editor.note(), List.of(edited));
    }

    /** The field {@code sound} is the last step that is to be executed; if it is -1, not even {@code init} is. */
    private JsonBuilder view(Call call) {
        RequestForm form = call.form();
        LoadedDraft whole = loaded(call, 0);
        int sound = form.number("sound", -1, ScheduleDraft.ROUNDS);
        boolean isSound = sound >= whole.draft().rounds().size();
        RunView run = sound < 0 ? null : (isSound ? whole : loaded(whole.draft().first(sound))).executed();
        StepView view = new StepView(whole, run, form);
        if (run == null || call.drafts().size() == 1) {
            return view.json();
        }
        LoadedDraft other = loaded(call, 1);
        return view.json()
                .and("otherDiagram", view.diagram(other.executed()))
                .and("comparison", new RunDiff(run, other.executed()).json());
    }

    private LoadedDraft loaded(Call call, int index) {
        return loaded(call.drafts().get(index));
    }

    /** Stepping through a run does not execute it again. */
    private LoadedDraft loaded(ScheduleDraft draft) {
        LoadedDraft found = recent.stream()
                .filter(each -> each.draft().equals(draft))
                .findFirst()
                .orElseGet(() -> new LoadedDraft(protocol(draft), draft, progress));
        recent.remove(found);
        recent.add(0, found);
        recent.subList(Math.min(KEPT, recent.size()), recent.size()).clear();
        return found;
    }

    private Protocol<?> protocol(ScheduleDraft draft) {
        for (LoadedDraft each : recent) {
            if (each.draft().protocol().equals(draft.protocol())
                    && each.draft().parameters().equals(draft.parameters())) {
                return each.protocol();
            }
        }
        return Protocols.make(Protocols.find(draft.protocol(), classes()), draft.parameters());
    }

    private ClassPath classes() {
        if (classes == null) {
            classes = fresh();
        }
        return classes;
    }

    /** The classes as they are compiled now. */
    private ClassPath fresh() {
        return ClassPath.of(code, console);
    }
}
