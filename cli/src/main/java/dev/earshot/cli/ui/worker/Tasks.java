package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.ui.worker.Wire.Call;
import dev.earshot.cli.ui.worker.Wire.Done;
import dev.earshot.specs.diagram.RunView;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Hands each call to the class that answers it. */
final class Tasks {
    /** A run and the one that it is compared with. */
    private static final int KEPT = 2;

    private final Console console;
    private final String classPath;
    private final IntConsumer progress;
    private final Conjuncts conjuncts;
    private final Verdicts verdicts;
    private final List<Loaded> recent = new ArrayList<>();
    private @Nullable ClassPath classes;

    Tasks(Console console, String classPath, IntConsumer progress, Consumer<String> activity) {
        this.console = console;
        this.classPath = classPath;
        this.progress = progress;
        this.conjuncts = new Conjuncts(console.directory());
        this.verdicts = new Verdicts(console, activity);
    }

    Done answer(Call call) {
        Form form = call.form();
        return switch (call.task()) {
            case PROTOCOLS -> done(Openings.protocols(classes()));
            case CREATE -> new Done("", List.of(Openings.create(classes(), form)));
            case READ -> Openings.read(console, classes(), form);
            case EDIT -> new Done("", List.of(edited(call.drafts().get(0), form)));
            case VIEW -> done(view(call));
            case EXPLAIN -> done(conjuncts.of(loaded(call, 0), form));
            case EXPORT -> done(Exports.of(loaded(call, 0), form));
            case SEARCH -> Searches.find(loaded(call, 0), form);
            case VERIFY -> verdicts.of(fresh(), form);
        };
    }

    private static Done done(Json json) {
        return new Done(json.toString(), List.of());
    }

    private Draft edited(Draft draft, Form form) {
        Draft edited = new Edits(loaded(draft), form).apply();
        // refuses texts that are no values
        return loaded(edited).draft();
    }

    /** The field {@code sound} is the last step that is to be executed; if it is -1, not even {@code init} is. */
    private Json view(Call call) {
        Form form = call.form();
        Loaded whole = loaded(call, 0);
        int sound = form.number("sound", -1, Draft.ROUNDS);
        RunView run = sound < 0 ? null : loaded(whole.draft().first(sound)).executed();
        View view = new View(whole, run, form);
        if (run == null || call.drafts().size() == 1) {
            return view.json();
        }
        Loaded other = loaded(call, 1);
        return view.json()
                .and("otherDiagram", view.diagram(other.executed()))
                .and("comparison", new Comparison(run, other.executed()).json());
    }

    private Loaded loaded(Call call, int index) {
        return loaded(call.drafts().get(index));
    }

    /** Stepping through a run does not execute it again. */
    private Loaded loaded(Draft draft) {
        Loaded found = recent.stream()
                .filter(each -> each.draft().equals(draft))
                .findFirst()
                .orElseGet(() -> new Loaded(protocol(draft), draft, progress));
        recent.remove(found);
        recent.add(0, found);
        recent.subList(Math.min(KEPT, recent.size()), recent.size()).clear();
        return found;
    }

    private Protocol<?> protocol(Draft draft) {
        for (Loaded each : recent) {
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
        return classPath.isEmpty() ? ClassPath.empty() : ClassPath.of(classPath, console);
    }
}
