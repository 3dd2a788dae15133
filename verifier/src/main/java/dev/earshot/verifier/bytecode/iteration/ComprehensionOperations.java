package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.IntComparison;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.folds.ClosedForms;
import dev.earshot.verifier.bytecode.folds.ElementOrder;
import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.folds.LinearArithmeticProver;
import dev.earshot.verifier.bytecode.folds.SubtermRewriting;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The operations on ranges of elements that need no fold, such as counting, reversing and concatenating. */
final class ComprehensionOperations {
    /** The largest k for which "at most k different values" is stated without counting. */
    private static final int FEW = 3;

    private ComprehensionOperations() {}

    static <T> List<T> concat(List<T> a, List<T> b) {
        return Stream.concat(a.stream(), b.stream()).toList();
    }

    static boolean isData(Val value) {
        return LoopAccumulator.plain(value) instanceof Val.Data
                || value instanceof Val.Sequence
                || value.isReference()
                || value instanceof Val.Clash;
    }

    /** The run over the variable that the mailbox's methods use at this place, so that equal terms are built alike. */
    static ElementComprehension entered(Call call, ElementComprehension run) {
        Var sender = call.machine().sender(call.path().elements().size());
        boolean isTaken = call.path().elements().contains(sender)
                || Substitutions.terms(new Val.Sequence(List.of(run))).stream()
                        .anyMatch(term -> term.free().contains(sender));
        return run.domain().isOfProcesses() && !isTaken ? run.as(run.domain().renamed(List.of(sender))) : run.apart();
    }

    static Term exists(Call call, List<ElementComprehension> runs) {
        return Terms.or(runs.stream()
                .map(run -> MailboxOperatorFactory.picks(call)
                        .simplified(entered(call, run).domain().exists(), true))
                .toList());
    }

    static Term count(Call call, List<ElementComprehension> runs) {
        return Terms.add(
                runs.stream().map(run -> entered(call, run).domain().count()).toArray(Term[]::new));
    }

    static Val size(Call call, List<ElementComprehension> runs) {
        if (runs.size() != 1
                || (runs.get(0).domain().isOfProcesses()
                        && runs.get(0).domain().identity().isEmpty())
                || runs.get(0).isSingle()) {
            return Val.integer(count(call, runs));
        }
        Term count;
        try {
            count = count(call, runs);
        } catch (Unreadable uncounted) {
            count = null;
        }
        return new Val.Distinct(
                count,
                IntStream.rangeClosed(0, FEW)
                        .mapToObj(runs.get(0).apart().domain()::atMost)
                        .toList(),
                true);
    }

    static List<ElementComprehension> reversed(List<ElementComprehension> runs) {
        List<ElementComprehension> reversed = new ArrayList<>();
        runs.forEach(run -> reversed.add(
                0,
                new ElementComprehension(
                        run.domain().ordered(run.domain().order().reversed()), run.element())));
        return reversed;
    }

    static List<ElementComprehension> unordered(List<ElementComprehension> runs) {
        if (runs.isEmpty()) {
            return runs;
        }
        ElementComprehension run = merged(runs);
        return List.of(new ElementComprehension(run.domain().ordered(ElementOrder.UNKNOWN), run.element()));
    }

    /** Reads code that runs for any of the elements, in any order, and so must change nothing. */
    static <T> T purely(Call call, FoldDomain domain, java.util.function.Function<Call, T> code) {
        Path path = call.path();
        for (Var variable : domain.variables().isEmpty() ? List.of(Var.fresh("once", Sort.BOOL)) : domain.variables()) {
            path = path.each(variable, Literal.TRUE, false);
        }
        Map<Object, Val> heap = new LinkedHashMap<>(call.heap());
        T result = code.apply(call.in(heap).on(path.when(domain.member())));
        if (!heap.entrySet().containsAll(call.heap().entrySet())) {
            throw call.refusal(
                    "a function in a stream or a comparator changes an object; change it in forEach or in a loop");
        }
        return result;
    }

    /** Replaces each element by a sequence. */
    static List<ElementComprehension> flatMap(
            Call call, List<ElementComprehension> runs, BiFunction<Call, Val, List<ElementComprehension>> function) {
        List<ElementComprehension> result = new ArrayList<>();
        for (ElementComprehension each : runs) {
            ElementComprehension run = entered(call, each);
            try {
                result.addAll(forEachOf(
                        run.domain(), purely(call, run.domain(), inner -> function.apply(inner, run.element()))));
            } catch (Machine.NeverReturns always) {
                // the JDK may skip the function and keep the element, as count() does
                call.noteModelled(Terms.not(run.domain().exists()), "there is no element for which the code fails");
            }
        }
        return result;
    }

    /** The inner runs, once for each element of the domain. */
    static List<ElementComprehension> forEachOf(FoldDomain outer, List<ElementComprehension> inner) {
        if (outer.variables().isEmpty() || inner.isEmpty()) {
            return inner.stream().map(run -> run.where(outer.member())).toList();
        }
        ElementComprehension run = merged(inner).apart();
        FoldDomain own = run.domain();
        boolean isPlain = own.identity().isEmpty() && outer.identity().isEmpty();
        boolean keepsOrder = run.isSingle()
                || (isPlain
                        && own.order().equals(ElementOrder.BY_SENDER)
                        && outer.order().tie() == Tie.FIRST);
        FoldDomain both = new FoldDomain(
                concat(outer.variables(), own.variables()),
                Terms.and(outer.member(), own.member()),
                isPlain ? List.of() : concat(outer.distinguishing(), own.distinguishing()),
                keepsOrder ? outer.order() : outer.order().withUnknownTies());
        return List.of(new ElementComprehension(both, run.element()).apart());
    }

    /** The elements of at least one run as a single run. */
    static ElementComprehension merged(List<ElementComprehension> runs) {
        return runs.size() == 1
                ? runs.get(0)
                : merged(
                        merged(runs.subList(0, runs.size() / 2)).apart(),
                        merged(runs.subList(runs.size() / 2, runs.size())).apart());
    }

    /** A new variable tells the two apart, and the variables of the other one have a fixed value. */
    private static ElementComprehension merged(ElementComprehension first, ElementComprehension second) {
        FoldDomain a = first.domain().withoutRepeats();
        FoldDomain b = second.domain().withoutRepeats();
        if (first.isSingle()
                && second.isSingle()
                && LinearArithmeticProver.follows(a.member(), Terms.not(b.member()))) {
            return ElementComprehension.of(
                    Terms.or(a.member(), b.member()), join(a.member(), first.element(), second.element()));
        }
        Var isSecond = Var.fresh("second", Sort.BOOL);
        List<Var> variables = Stream.of(List.of(isSecond), a.variables(), b.variables())
                .flatMap(List::stream)
                .toList();
        Term member = Terms.ite(isSecond, Terms.and(fixed(a), b.member()), Terms.and(fixed(b), a.member()));
        ElementOrder order =
                a.order().equals(ElementOrder.BY_SENDER) && b.order().equals(ElementOrder.BY_SENDER)
                        ? ElementOrder.BY_SENDER
                        : ElementOrder.UNKNOWN;
        return new ElementComprehension(
                new FoldDomain(variables, member, List.of(), order), join(isSecond, second.element(), first.element()));
    }

    private static Term fixed(FoldDomain domain) {
        return Terms.and(domain.variables().stream()
                .map(each -> Terms.eq(each, SubtermRewriting.arbitrary(each.sort())))
                .toList());
    }

    private static Val join(Term condition, Val a, Val b) {
        Val joined = Conditionals.join(condition, a, b);
        joined.requireUsable();
        return joined;
    }

    /** The first element; arbitrary if there is none. */
    static Val first(Call call, List<ElementComprehension> runs) {
        Val result = new Val.Data(new Datum.Nothing());
        for (int i = runs.size() - 1; i >= 0; i--) {
            ElementComprehension run = entered(call, runs.get(i));
            Iterator<Term> picked = MailboxOperatorFactory.picks(call)
                    .first(run.domain(), Substitutions.terms(run.element()))
                    .iterator();
            Val first = Substitutions.map(run.element(), term -> picked.next());
            result = i == runs.size() - 1 ? first : join(run.domain().exists(), first, result);
        }
        return result;
    }

    static Val requireFirst(Call call, List<ElementComprehension> runs) {
        call.require(exists(call, runs), "there is an element where " + call.name() + "() is called");
        return first(call, runs);
    }

    static Val get(Call call, List<ElementComprehension> runs, Term index) {
        if (index.equals(Terms.integer(0))) {
            return requireFirst(call, runs);
        }
        Term size = count(call, runs);
        if (runs.isEmpty() || isSame(Terms.add(index, Terms.integer(1)), size)) {
            return requireFirst(call, reversed(runs));
        }
        ElementComprehension run = entered(call, merged(runs));
        FoldDomain domain = run.domain();
        String what = "the index is within the list where get(…) is called";
        for (Var counter : call.path().elements()) {
            if (counter.sort() == Sort.PID && domain.isOfProcesses() && domain.isOrdered()) {
                Map<Var, Term> at = Map.of(domain.variables().get(0), counter);
                if (isSame(index, Rewriting.substitute(domain.index(), at))
                        && call.path()
                                .imply(Rewriting.substitute(domain.member(), at))
                                .equals(Literal.TRUE)) {
                    return Substitutions.in(run.element(), at);
                }
            }
        }
        call.require(Terms.and(Terms.le(Terms.integer(0), index), Terms.lt(index, size)), what);
        List<ElementOrder.Key> keys = domain.order().keys();
        if (domain.isOfProcesses()
                && !keys.isEmpty()
                && keys.get(0).term().equals(Numbers.term(run.element()))
                && call.target().received != null) {
            Term rank = keys.get(0).descending() ? Terms.sub(size, index) : Terms.add(index, Terms.integer(1));
            return Substitutions.map(
                    run.element(), key -> MailboxOperatorFactory.picks(call).smallest(domain, key, rank));
        }
        return first(call, slice(call, runs, at -> Terms.eq(at, index)));
    }

    private static boolean isSame(Term a, Term b) {
        return LinearArithmeticProver.follows(Literal.TRUE, Terms.eq(a, b));
    }

    /** The elements whose index passes the test. */
    static List<ElementComprehension> slice(Call call, List<ElementComprehension> runs, UnaryOperator<Term> test) {
        List<ElementComprehension> kept = new ArrayList<>();
        for (ElementComprehension run : runs) {
            if (!run.domain().isOrdered()) {
                throw call.refusal(call.name() + " depends on the order of a hash table; sort the elements first");
            }
            kept.add(run.where(test.apply(Terms.add(
                    count(call, runs.subList(0, kept.size())), run.domain().index()))));
        }
        return kept;
    }

    /** A stable sort by the comparator, or by the natural order if that is null. */
    static List<ElementComprehension> sorted(Call call, List<ElementComprehension> runs, Val comparator) {
        if (runs.isEmpty() || (runs.size() == 1 && runs.get(0).isSingle())) {
            return runs;
        }
        ElementComprehension run = merged(runs).apart();
        FoldDomain domain = run.domain();
        FoldDomain.Reparametrised other = domain.another();
        int refused = call.refusals().mark();
        Val sign;
        try {
            sign = purely(
                    call,
                    domain,
                    one -> purely(
                            one,
                            other.domain(),
                            both -> JdkModelInliner.call(
                                    both,
                                    "compare",
                                    comparator,
                                    run.element(),
                                    run.as(other).element())));
        } catch (Machine.NeverReturns always) {
            return runs;
        }
        if (sign instanceof Val.Poison || call.refusals().mark() != refused) {
            return runs;
        }
        List<ElementOrder.Key> keys = ClosedForms.sortKeys(
                        domain, other, Numbers.test(sign, IntComparison.LT, 0), Numbers.test(sign, IntComparison.GT, 0))
                .orElseThrow(() -> call.refusal(
                        "a comparator that does not compare keys; use Comparator.comparing and thenComparing"));
        return List.of(new ElementComprehension(domain.ordered(domain.order().sortedBy(keys)), run.element()));
    }

    static List<ElementComprehension> distinct(Call call, List<ElementComprehension> runs, boolean comparesNeighbours) {
        if (runs.isEmpty()) {
            return runs;
        }
        ElementComprehension run = merged(runs);
        Datum element = call.datum(run.element());
        Equality.requireBuiltIn(call, element);
        Equality.requireBuiltInHash(call, element);
        if (run.isSingle()) {
            return runs;
        }
        List<Term> identity = SymbolicCollections.identity(element);
        FoldDomain domain = run.domain();
        List<ElementOrder.Key> keys = domain.order().keys().stream()
                .takeWhile(key -> identity.contains(key.term()))
                .toList();
        if (comparesNeighbours
                && !(Datum.target(element) instanceof Datum.Atom)
                && !keys.stream().map(ElementOrder.Key::term).toList().containsAll(identity)) {
            throw new Unreadable(
                    "distinct() after sorted() may keep duplicates if compareTo ignores a component; call distinct() first",
                    "distinct");
        }
        return List.of(new ElementComprehension(
                new FoldDomain(
                        domain.variables(),
                        domain.member(),
                        identity.isEmpty() ? List.of(Literal.TRUE) : identity,
                        new ElementOrder(keys, Tie.UNKNOWN)),
                run.element()));
    }
}
