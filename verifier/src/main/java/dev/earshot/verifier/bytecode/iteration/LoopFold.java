package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.folds.ClosedForms;
import dev.earshot.verifier.bytecode.folds.FirstElementEncoder;
import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.folds.Recurrence;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Loop;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Ranges;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.SequencePartField;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The iterations of a loop over one range. The body is read for an arbitrary element and a symbolic state, which gives
 * recurrences. Once they are solved, it is read again on the states that can occur, which gives its obligations.
 */
final class LoopFold {
    /** Reads one iteration. */
    interface Body {
        Loop.Outcome iterate(Map<Object, Val> state, Val element, Path path);
    }

    private static final int MOST_PASSES = 12;

    private final Call call;
    private final Machine machine;
    private final Map<Object, Val> before;
    private final ElementComprehension run;
    private final FoldDomain domain;
    private final Body body;
    private final FirstElementEncoder picks;
    private final Target.Mark mark;
    private final int refused;
    private final Map<Object, LoopAccumulator> accumulators = new LinkedHashMap<>();
    private final Map<Object, GrowingList> lists = new LinkedHashMap<>();
    private final List<Recurrence> recurrences = new ArrayList<>();

    /** What holds of the iteration that was read last, unless it throws. */
    private Term survived = Literal.TRUE;

    private LoopFold(Call call, ElementComprehension run, Body body) {
        this.call = call;
        this.machine = call.machine();
        this.before = call.heap();
        this.run = ComprehensionOperations.entered(call, run);
        this.domain = this.run.domain();
        this.body = body;
        this.picks = MailboxOperatorFactory.picks(call);
        this.mark = machine.target.mark();
        this.refused = machine.refusals.mark();
    }

    /** Where the iterations lead from the state that is the heap of the call. */
    static Loop.Outcome over(Call call, ElementComprehension run, Body body) {
        return new LoopFold(call, run, body).read();
    }

    private Loop.Outcome read() {
        Loop.Outcome step = iterate(before, List.of(), true);
        try {
            for (int pass = 0; !isRefused() && widens(step); pass++) {
                if (pass == MOST_PASSES) {
                    throw new Unreadable(
                            "a loop nests a value deeper in each iteration; collect the elements in a list");
                }
                machine.target.forget(mark);
                step = iterate(symbolic(), List.of(), true);
            }
            if (!isRefused()) {
                return solved(step);
            }
        } catch (Unreadable problem) {
            machine.refusals.add(call.site(), problem);
        }
        return poisoned(step);
    }

    private boolean isRefused() {
        return machine.refusals.mark() != refused;
    }

    private Loop.Outcome iterate(Map<Object, Val> state, List<Var> unknowns, boolean isExact) {
        Path path = call.path();
        for (Var variable : domain.variables()) {
            path = path.loop(variable, Literal.TRUE, isExact);
        }
        path = path.when(domain.member());
        for (Var variable : unknowns) {
            path = path.loop(variable, Literal.TRUE, false);
        }
        Loop.Outcome step = body.iterate(state, run.element(), path);
        Call end = call.on(path);
        step.next()
                .ifPresent(next -> next.state()
                        .replaceAll((key, now) -> key instanceof Val.Cell || now.equals(state.get(key))
                                ? now
                                : machine.iteration.snapshot(
                                        end.in(new LinkedHashMap<>(next.state()))
                                                .on(end.path().when(next.condition())),
                                        now)));
        survived = machine.target.survived(path);
        return step;
    }

    private Map<Object, Val> symbolic() {
        Map<Object, Val> state = new LinkedHashMap<>(before);
        accumulators.forEach((key, accumulator) -> state.put(key, accumulator.value));
        lists.forEach((key, list) -> state.put(key, list.value()));
        return state;
    }

    private Val initial(Object key) {
        return before.getOrDefault(key, Val.Unset.UNSET);
    }

    private Val next(Loop.Outcome step, Object key) {
        return step.next().map(Loop.Way::state).orElseGet(this::symbolic).getOrDefault(key, Val.Unset.UNSET);
    }

    /** Makes the symbolic state cover what the iteration leaves; tells whether it did not yet. */
    private boolean widens(Loop.Outcome step) {
        boolean isWider = false;
        for (Map.Entry<Object, Val> entry : symbolic().entrySet()) {
            Object key = entry.getKey();
            Val old = entry.getValue();
            Val now = next(step, key);
            LoopAccumulator known = accumulators.get(key);
            Object former = MapEntryMeanings.former(key, initial(key));
            if (step.next().filter(way -> way.state().containsKey(former)).isPresent()) {
                isWider |= before.put(former, Val.Unset.UNSET) == null;
            }
            if (key instanceof Val.Cell cell
                    && old instanceof Val.Sequence list
                    && now instanceof Val.Sequence later
                    && Collections.indexOfSubList(later.runs(), list.runs()) != 0) {
                // a list that is not only appended to needs a length and indices
                lists.remove(key);
                before.put(key, new Val.Data(SymbolicHeap.keyed(call, cell).from(Datum.Origin.of(cell.type()))));
                isWider = true;
                continue;
            }
            if (PrintValues.isOne(old) || (PrintValues.isOne(now) && PrintValues.isString(old))) {
                Val either = Conditionals.join(Var.fresh("iterated", Sort.BOOL), old, now);
                accumulators.remove(key);
                before.put(key, either);
                isWider |= !either.equals(old);
                continue;
            }
            if (now.equals(old)
                    || old == Val.Unset.UNSET
                    || old instanceof Val.Clash
                    || old instanceof Val.Poison
                    || now instanceof Val.Poison
                    || lists.containsKey(key)
                    || (known != null && known.canHold(now))) {
                continue;
            }
            if (key instanceof Val.Cell && (old.isReference() || now.isReference() || now instanceof Val.Clash)) {
                accumulators.remove(key);
                before.put(key, new Val.Clash("a collection is used while a loop replaces or moves it; get it again"));
            } else if (!(key instanceof Val.Cell) && (old.isReference() || old instanceof Val.Sequence)) {
                before.put(key, machine.iteration.snapshot(call, old));
            } else if (now instanceof Val.Sequence) {
                accumulators.remove(key);
                lists.put(key, new GrowingList(((Val.Sequence) old).runs()));
            } else {
                accumulators.put(key, LoopAccumulator.of(call, key, old, now));
            }
            isWider = true;
        }
        return isWider;
    }

    /** After a refusal, nothing more is said of what the loop changes. */
    private Loop.Outcome poisoned(Loop.Outcome step) {
        Map<Object, Val> after = new LinkedHashMap<>(before);
        after.replaceAll((key, old) -> poisoned(key, next(step, key)));
        Map<FlowNode, Loop.Way> exits = new LinkedHashMap<>();
        step.exits().forEach((to, way) -> {
            Map<Object, Val> state = new LinkedHashMap<>(way.state());
            state.replaceAll(this::poisoned);
            exits.put(to, new Loop.Way(Var.fresh("unknown", Sort.BOOL), state));
        });
        return new Loop.Outcome(Optional.of(new Loop.Way(Var.fresh("unknown", Sort.BOOL), after)), exits);
    }

    private Val poisoned(Object key, Val value) {
        return value.equals(initial(key)) || key instanceof StackFrame.Sent ? value : new Val.Poison(value.size());
    }

    private Loop.Outcome solved(Loop.Outcome step) {
        if (before.keySet().stream()
                .anyMatch(key -> next(step, key) instanceof Val.Poison && !(initial(key) instanceof Val.Poison))) {
            if (refused == 0) {
                throw new Unreadable("a loop uses a value that no code has computed");
            }
            return poisoned(step);
        }
        accumulators.forEach((key, each) -> recurrences.addAll(each.recurrences(initial(key), next(step, key))));
        Term leaves =
                Terms.or(step.exits().values().stream().map(Loop.Way::condition).toList());
        Function flag = Function.of("left#" + machine.number(), List.of(), Sort.BOOL, Role.UNSPECIFIED);
        recurrences.add(
                new Recurrence(flag, List.of(), Literal.TRUE, Literal.FALSE, Terms.or(Terms.apply(flag), leaves)));
        ClosedForms forms = new ClosedForms(domain, recurrences, survived, picks);
        Map<Object, Val> after = new LinkedHashMap<>(before);
        accumulators.forEach((key, each) -> after.put(key, Substitutions.map(each.value, forms::atEnd)));
        lists.forEach((key, list) -> after.put(key, list.after(domain, next(step, key), forms::before)));
        boolean picksElement = step.exits().values().stream()
                .flatMap(way -> way.state().values().stream())
                .flatMap(value -> Substitutions.terms(value).stream())
                .anyMatch(domain::varies);
        Term isLeft = picks.simplified(forms.atEnd(Terms.apply(flag)), picksElement);
        Optional<RowExit> byRows = RowExit.of(domain, step.exits(), forms::isOpen);
        Map<FlowNode, Loop.Way> exits = exits(step, forms, leaves, isLeft, byRows);
        if (!exits.isEmpty() || !accumulators.isEmpty()) {
            collectObligations(forms, exits.isEmpty(), after);
        }
        requireClosed(forms);
        Term isEnded = byRows.map(it -> it.unlessTaken(Terms.not(isLeft))).orElse(Terms.not(isLeft));
        return new Loop.Outcome(Optional.of(new Loop.Way(isEnded, after)), exits);
    }

    /** The loop is left at the first element that leaves it in the state that the earlier ones have built. */
    private Map<FlowNode, Loop.Way> exits(
            Loop.Outcome step, ClosedForms forms, Term leaves, Term isLeft, Optional<RowExit> byRows) {
        UnaryOperator<Term> atExit = term -> {
            Term own = domain.isOrdered() ? forms.before(term) : forms.atSomePoint(term);
            return domain.varies(own)
                    ? picks.first(domain.where(forms.before(leaves)), List.of(own))
                            .get(0)
                    : own;
        };
        Map<FlowNode, Loop.Way> exits = new LinkedHashMap<>();
        Term rest = isLeft;
        for (Map.Entry<FlowNode, Loop.Way> exit : step.exits().entrySet()) {
            Term isTaken = byRows.isPresent() || exits.size() == step.exits().size() - 1
                    ? Literal.TRUE
                    : atExit.apply(exit.getValue().condition());
            Map<Object, Val> state = new LinkedHashMap<>(exit.getValue().state());
            state.replaceAll((key, value) -> value.equals(initial(key)) ? value : atExit(key, value, atExit));
            Term condition =
                    byRows.map(it -> it.condition(exit.getKey(), isLeft)).orElse(Terms.and(rest, isTaken));
            exits.put(exit.getKey(), new Loop.Way(condition, state));
            rest = Terms.and(rest, Terms.not(isTaken));
        }
        return exits;
    }

    private Val atExit(Object key, Val value, UnaryOperator<Term> atExit) {
        try {
            if (lists.containsKey(key) || hidesTerms(LoopAccumulator.plain(value)) || key instanceof Val.Opaque) {
                throw new Unreadable(
                        "a list, stream, comparator or lambda from a loop that was left early; let the loop run to its end");
            }
            return Substitutions.map(LoopAccumulator.plain(value), atExit);
        } catch (Unreadable problem) {
            if (SequencePartField.isKey(key) || key instanceof StackFrame.Sent) {
                throw problem;
            }
            return new Val.Clash(problem.getMessage());
        }
    }

    /** Whether it may hold terms that a substitution does not reach. */
    private static boolean hidesTerms(Val value) {
        if (value instanceof Val.Lambda lambda) {
            return lambda.captured().stream().anyMatch(LoopFold::hidesTerms);
        }
        if (value instanceof Val.Either either) {
            return hidesTerms(either.then()) || hidesTerms(either.otherwise());
        }
        return value instanceof Val.Opaque || value instanceof Val.Order || value instanceof Val.Distinct;
    }

    /** An iteration is checked in states that only earlier iterations determine, so the first fault is not assumed away. */
    private void collectObligations(ClosedForms forms, boolean isComplete, Map<Object, Val> after) {
        List<Definedness> defined = machine.target.defined;
        if (defined.stream().skip(mark.defined()).noneMatch(each -> !isComplete || forms.isOpen(each.condition()))) {
            return;
        }
        // a loop without an exit reaches each failure that does not depend on earlier iterations
        List<Definedness> exact = defined.stream()
                .skip(mark.defined())
                .filter(each -> isComplete && each.exact() && !forms.isOpen(each.condition()))
                .toList();
        defined.subList(mark.defined(), defined.size()).clear();
        List<FoldDomain> ranges = new ArrayList<>();
        Map<Recurrence, Term> reachable = forms.reachable(ranges);
        List<Var> unknowns =
                ranges.stream().flatMap(each -> each.variables().stream()).toList();
        Map<Object, Val> state = symbolic();
        accumulators.forEach((key, each) ->
                state.put(key, Substitutions.map(each.value, term -> Recurrence.in(reachable, term))));
        for (Recurrence each : recurrences) {
            if (forms.isTotal(each) && each.step().sort() == Sort.INT) {
                machine.model.ranges().tellBetween(each.symbol(), forms.bounds(each));
            }
        }
        if (!isComplete || !onlyAdds(forms, state, unknowns, after)) {
            iterate(state, unknowns, false);
        }
        defined.replaceAll(each -> exact.stream()
                .filter(it -> it.condition().equals(each.condition()))
                .findFirst()
                .orElse(each));
    }

    /** If counters are only added to, they may wrap around on the way, and only their totals must fit. */
    private boolean onlyAdds(
            ClosedForms forms, Map<Object, Val> reachable, List<Var> unknowns, Map<Object, Val> after) {
        Map<Object, Val.Gathered> counters = new LinkedHashMap<>();
        accumulators.forEach((key, each) -> {
            if (each.value.datum() instanceof Datum.Atom atom
                    && atom.term().sort() == Sort.INT
                    && atom.type().isPrimitive()
                    && recurrences.stream().anyMatch(it -> it.current().equals(atom.term()) && forms.isTotal(it))) {
                counters.put(key, new Val.Gathered(atom.term(), atom.type()));
            }
        });
        if (counters.isEmpty()) {
            return false;
        }
        Map<Object, Val> state = new LinkedHashMap<>(reachable);
        state.putAll(counters);
        Target.Mark start = machine.target.mark();
        Loop.Outcome step = iterate(state, unknowns, unknowns.isEmpty());
        if (isRefused()
                || before.keySet().stream()
                        .anyMatch(key -> !next(step, key).equals(state.get(key))
                                && !(counters.containsKey(key)
                                        ? next(step, key) instanceof Val.Gathered
                                        : ComprehensionOperations.isData(next(step, key))))) {
            machine.forget(refused);
            machine.target.forget(start);
            return false;
        }
        counters.forEach((key, counter) -> Ranges.kept(
                machine,
                call.path(),
                call.site(),
                counter.type(),
                Numbers.asInt(after.get(key)),
                Numbers.asInt(initial(key))));
        return true;
    }

    private void requireClosed(ClosedForms forms) {
        for (Definedness each : machine.target.defined) {
            if (forms.isOpen(each.condition())) {
                throw new Unreadable(
                        "an operation in a loop may fail depending on the order of the elements; do it after the loop");
            }
        }
        for (MailboxOperator each : machine.target.operators) {
            if (Stream.of(each.member(), each.key(), each.rank()).anyMatch(forms::isOpen)) {
                throw new Unreadable(
                        "a search inside a loop depends on what earlier iterations did; search first, and then compare the result");
            }
        }
    }
}
