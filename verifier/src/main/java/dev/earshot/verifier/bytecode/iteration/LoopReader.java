package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.folds.LinearArithmeticProver;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Loop;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what a loop goes through, and reads it as a fold over that. A loop of constant length is unrolled. */
final class LoopReader {
    private static final int MOST_ITERATIONS = 256;

    /** Of these many iterations it may be unknown whether they take place. */
    private static final int MOST_UNCERTAIN = 16;

    private static final String UNBOUNDED =
            "a loop must be bounded by a small constant, by n() or by the size of a collection;"
                    + " use for (M m : in) or for (int i = 0; i < n(); i++), with the bound as its first test;"
                    + " a field may be the bound if each iteration begins with list.get(i)";

    private final Loop loop;
    private final Call context;
    private final Machine machine;
    private final Runnable onIteration;
    private final Map<FlowNode, Loop.Way> exits = new LinkedHashMap<>();

    /** When the iterations so far have not left the loop, and the state then. */
    private Term reached = Literal.TRUE;

    private Map<Object, Val> state;

    LoopReader(Loop loop, Runnable onIteration) {
        this(loop, loop.context(), onIteration);
    }

    private LoopReader(Loop loop, Call context, Runnable onIteration) {
        this.loop = loop;
        this.context = context;
        this.machine = context.machine();
        this.onIteration = onIteration;
        this.state = context.heap();
    }

    Map<FlowNode, Loop.Way> read() {
        Optional<Val> iterator = loop.iterator().map(state::get);
        if (iterator.isPresent() && iterator.get() instanceof Val.Opaque cursor) {
            throughIterator(cursor);
        } else if (loop.tested().stream().anyMatch(local -> state.get(local) instanceof Val.Poison)) {
            afterRefusal();
        } else if (loop.isSwitch()
                || test(state) instanceof Literal
                || loop.tested().stream().noneMatch(this::byCounter)) {
            if (!unroll()) {
                throw new Unreadable(UNBOUNDED);
            }
        }
        return exits;
    }

    /** The body is still read once, for its own refusals. */
    private void afterRefusal() {
        Loop.Outcome once = loop.iterate(state, context.path(), test -> Var.fresh("unknown", Sort.BOOL));
        Map<Object, Val> after = new LinkedHashMap<>(state);
        once.next()
                .ifPresent(next -> after.replaceAll(
                        (key, old) -> old.equals(next.state().get(key)) || key instanceof StackFrame.Sent
                                ? old
                                : new Val.Poison(old.size())));
        exits.putAll(loop.iterate(after, context.path(), test -> Var.fresh("unknown", Sort.BOOL))
                .exits());
    }

    private Call here() {
        return context.in(state).on(context.path().when(reached));
    }

    private void throughIterator(Val.Opaque iterator) {
        Val source = IteratorMeanings.take(context, iterator);
        fold(IterationSources.runs(context, source), (start, element, path) -> {
            Call before = context.in(start).on(path);
            Loop.Outcome outcome =
                    loop.iterate(IteratorMeanings.at(before, iterator, source, element), path, it -> Literal.TRUE);
            outcome.exits().values().forEach(way -> way.state().remove(iterator));
            outcome.next().ifPresent(next -> {
                if (next.state().containsKey(iterator)
                        || !iterator.equals(next.state().get(loop.iterator().orElseThrow()))) {
                    throw new Unreadable("a loop does not call next() once in each iteration; use for (M m : in)");
                }
                IterationSources.requireUnaffected(before, source, next.state());
            });
            return outcome;
        });
        leave(IteratorMeanings.at(here(), iterator, source, Val.Data.NULL));
        exits.values().forEach(way -> way.state().remove(iterator));
    }

    /** The condition under which the loop goes on from the state; true if it has no test. */
    private Term test(Map<Object, Val> from) {
        Target.Mark mark = machine.target.mark();
        int refused = machine.refusals.mark();
        Term[] found = {Literal.TRUE};
        loop.iterate(from, context.path().loop(Var.fresh("trial", Sort.BOOL), Literal.TRUE, false), test -> {
            found[0] = test;
            return Literal.FALSE;
        });
        machine.target.forget(mark);
        machine.forget(refused);
        return found[0];
    }

    /** Reads the loop if the variable counts up or down to a bound; tells whether it does. */
    private boolean byCounter(Loop.Local counter) {
        Val initial = state.getOrDefault(counter, Val.Unset.UNSET);
        Term start = Numbers.asInt(initial);
        Var index = Var.fresh("i", Sort.INT);
        if (start == null
                || initial.size() != 1
                || !loop.assigns(counter)
                || !(test(with(state, counter, Val.integer(index))) instanceof Apply test)
                || !(test.is(Operator.LT) || test.is(Operator.LE))
                || test.argument(0).sort() != Sort.INT) {
            return false;
        }
        Term remaining =
                Terms.add(Terms.sub(test.argument(1), test.argument(0)), Terms.integer(test.is(Operator.LE) ? 1 : 0));
        int stride = Terms.add(remaining, index).free().contains(index) ? -1 : 1;
        Term end = Terms.add(index, Terms.mul(stride, remaining));
        Term one = Terms.integer(1);
        Optional<List<ElementComprehension>> range = end.free().contains(index)
                ? Optional.empty()
                : stride > 0
                        ? interval(counter, start, end)
                        : interval(counter, Terms.add(end, one), Terms.add(start, one))
                                .map(ComprehensionOperations::reversed);
        if (range.isEmpty()) {
            return false;
        }
        state.remove(counter);
        fold(range.get(), (from, element, path) -> {
            Term value = Numbers.asInt(element);
            Loop.Outcome outcome = loop.iterate(with(from, counter, Val.integer(value)), path, actual -> {
                requireEqual(actual, Rewriting.substitute(test, index, value));
                return Literal.TRUE;
            });
            outcome.next()
                    .ifPresent(next -> requireEqual(
                            Numbers.asInt(next.state().remove(counter)), Terms.add(value, Terms.integer(stride))));
            return outcome;
        });
        Map<Object, Val> last = with(state, counter, Val.integer(index));
        requireEqual(test(last), test);
        leave(with(state, counter, Val.integer(Terms.ite(Rewriting.substitute(test, index, start), end, start))));
        return true;
    }

    /** The counter's values from one up to the other, which is excluded, if they are evidently few or index a list. */
    private Optional<List<ElementComprehension>> interval(Loop.Local counter, Term from, Term to) {
        Var index = Var.fresh("i", Sort.INT);
        Map<Object, Val> indexed = with(state, counter, Val.integer(index));
        return IntervalComprehensions.of(from, to)
                .or(() -> IndexedPrefix.of(
                                context, index, from, path -> loop.iterate(indexed, path, test -> Literal.TRUE))
                        .filter(any -> !canBeUnrolled())
                        .map(prefix -> prefix.between(context, from, to)))
                .or(() -> upToParameter(from, to));
    }

    /** A bound that the parameters give is read as a test inside a loop up to n. Adds the obligation that n is no less. */
    private Optional<List<ElementComprehension>> upToParameter(Term from, Term to) {
        Set<Function> used = new HashSet<>(Rewriting.functions(to));
        used.remove(Function.N);
        if (used.isEmpty()
                || !machine.model.parameters().containsAll(used)
                || !IntervalComprehensions.isNatural(from)
                || canBeUnrolled()) {
            return Optional.empty();
        }
        context.noteModelled(
                Terms.implies(Terms.lt(from, to), Terms.le(to, Terms.n())), "the loop's bound is at most n");
        return IntervalComprehensions.of(from, Terms.n())
                .map(runs -> runs.stream()
                        .map(run -> run.where(Terms.lt(Objects.requireNonNull(Numbers.asInt(run.element())), to)))
                        .toList());
    }

    /** A loop that ends after a few iterations whatever its bound needs no obligation on that bound. */
    private boolean canBeUnrolled() {
        Target.Mark mark = machine.target.mark();
        int refused = machine.refusals.mark();
        Call trial = context.on(context.path().loop(Var.fresh("trial", Sort.BOOL), Literal.TRUE, false));
        boolean ends = new LoopReader(loop, trial, onIteration).unroll();
        machine.target.forget(mark);
        machine.forget(refused);
        return ends;
    }

    private static void requireEqual(@Nullable Term actual, Term expected) {
        if (actual == null || !LinearArithmeticProver.follows(Literal.TRUE, Terms.eq(actual, expected))) {
            throw new Unreadable(
                    "a loop changes its bound, or its counter by more than 1; use for (int i = 0; i < n(); i++) with a condition inside");
        }
    }

    /** Reads one iteration after the other; tells whether they end. */
    private boolean unroll() {
        int refused = machine.refusals.mark();
        int uncertain = 0;
        for (int i = 0; !reached.equals(Literal.FALSE); i++) {
            onIteration.run();
            Term[] goesOn = {Var.fresh("untested", Sort.BOOL)};
            follow(loop.iterate(state, here().path(), test -> goesOn[0] = test));
            if (machine.refusals.mark() != refused || (refused > 0 && goesOn[0] instanceof Var)) {
                int reported = machine.refusals.mark();
                afterRefusal();
                machine.forget(reported);
                return true;
            }
            if (i > MOST_ITERATIONS
                    || (!(goesOn[0] instanceof Literal) && !loop.isSwitch() && uncertain++ > MOST_UNCERTAIN)) {
                return false;
            }
        }
        return true;
    }

    private void fold(List<ElementComprehension> runs, LoopFold.Body body) {
        for (ElementComprehension run : runs) {
            if (!reached.equals(Literal.FALSE) && !run.domain().member().equals(Literal.FALSE)) {
                onIteration.run();
                follow(run.isSingle() ? once(run, body) : LoopFold.over(here(), run, body));
            }
        }
    }

    private Loop.Outcome once(ElementComprehension run, LoopFold.Body body) {
        Term isThere = run.domain().member();
        Loop.Outcome outcome = body.iterate(state, run.element(), here().path().when(isThere));
        Map<FlowNode, Loop.Way> left = new LinkedHashMap<>(outcome.exits());
        left.replaceAll((to, way) -> new Loop.Way(Terms.and(isThere, way.condition()), way.state()));
        Loop.Way next = outcome.next().orElse(new Loop.Way(Literal.FALSE, state));
        return new Loop.Outcome(
                Optional.of(new Loop.Way(Terms.implies(isThere, next.condition()), join(isThere, next.state(), state))),
                left);
    }

    /** The test runs once more, and fails. */
    private void leave(Map<Object, Val> last) {
        if (!reached.equals(Literal.FALSE)) {
            follow(loop.iterate(last, here().path(), test -> Literal.FALSE));
        }
    }

    private void follow(Loop.Outcome outcome) {
        outcome.exits()
                .forEach((to, way) -> exits.merge(
                        to,
                        new Loop.Way(Terms.and(reached, way.condition()), way.state()),
                        (earlier, later) -> new Loop.Way(
                                Terms.or(earlier.condition(), later.condition()),
                                join(earlier.condition(), earlier.state(), later.state()))));
        reached = Terms.and(reached, outcome.next().map(Loop.Way::condition).orElse(Literal.FALSE));
        state = outcome.next().map(Loop.Way::state).orElse(state);
    }

    private static Map<Object, Val> join(Term condition, Map<Object, Val> a, Map<Object, Val> b) {
        return StackFrame.join(condition, new StackFrame(0, a), new StackFrame(0, b)).heap;
    }

    private static Map<Object, Val> with(Map<Object, Val> state, Object key, Val value) {
        Map<Object, Val> changed = new LinkedHashMap<>(state);
        changed.put(key, value);
        return changed;
    }
}
