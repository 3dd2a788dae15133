package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the reasons in one model speak of. An invariant or an assumption is tested at a process only once the reasons speak
 * of something that it says of that process. Otherwise the hypotheses would keep the search busy with each other.
 */
final class Topics {
    /** Work that is done once, whatever calls for it first. */
    private static final class Once implements Runnable {
        private final Runnable work;
        private boolean isDone;

        Once(Runnable work) {
            this.work = work;
        }

        @Override
        public void run() {
            if (!isDone) {
                isDone = true;
                work.run();
            }
        }
    }

    private final Problem problem;
    private final Valuation valuation;
    private final Agenda agenda;
    private final Set<Cell> raised = new HashSet<>();
    private final Map<Cell, List<Once>> waiting = new HashMap<>();

    Topics(Problem problem, Valuation valuation, Agenda agenda) {
        this.problem = problem;
        this.valuation = valuation;
        this.agenda = agenda;
    }

    /** A reason has this ground application. */
    void raise(Apply use) {
        raise(cell(use, Binding.NONE));
        for (int i = 0; i < use.arity(); i++) {
            for (ArgumentRoles.Place place : problem.roles.places(use.symbol(), i)) {
                raise(new Cell(place, valuation.of(use.argument(i))));
            }
        }
    }

    /** A reason has this application, whose value was guessed. */
    void raiseGuessed(Apply use, Binding binding) {
        raise(cell(use, binding));
    }

    /**
     * Does the work once a reason speaks of one of the subjects, and else much later.
     *
     * @param delay what the work costs more than that reason
     */
    void whenRaised(ArgumentRoles.Subjects subjects, Binding binding, Term individual, int delay, Runnable work) {
        List<Cell> cells = new ArrayList<>();
        subjects.places().forEach(place -> cells.add(new Cell(place, valuation.of(individual))));
        for (Apply use : subjects.uses()) {
            Cell cell = cell(use, binding);
            if (cell != null) {
                cells.add(cell);
            }
        }
        for (Cell cell : cells) {
            if (raised.contains(cell)) {
                agenda.at(agenda.cost() + delay, work);
                return;
            }
        }
        Once once = new Once(() -> agenda.at(agenda.cost() + delay, work));
        cells.forEach(
                cell -> waiting.computeIfAbsent(cell, any -> new ArrayList<>()).add(once));
        agenda.at(agenda.cost() + Costs.OFF_TOPIC, once);
    }

    /** The mailbox that the application looks into; null if there is none. */
    @Nullable
    Cell mailbox(Apply use, Binding binding) {
        ArgumentRoles.Reception reception = problem.roles.reception(use.symbol());
        return reception == null
                ? null
                : new Cell(
                        problem.roles.round(reception.heard()),
                        valuation.of(use.argument(reception.receiver()), binding));
    }

    private @Nullable Cell cell(Apply use, Binding binding) {
        Cell cell = valuation.cell(use, binding);
        return cell == null ? null : cell.of(problem.roles.round((Function) use.symbol()));
    }

    private void raise(@Nullable Cell cell) {
        if (cell != null && raised.add(cell)) {
            waiting.getOrDefault(cell, List.of()).forEach(Once::run);
        }
    }
}
