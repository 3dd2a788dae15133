package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.folds.IndexInterval;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.models.StreamModel;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The methods of lists. A local list is a sequence of runs; one in a field or a value is a length and a function of the index. */
final class ListMeanings {
    private static final Term ZERO = Terms.integer(0);
    private static final Term ONE = Terms.integer(1);

    private ListMeanings() {}

    static Val operate(Call call, Method method) {

        Val self = call.argument(0);
        boolean takesIndex = method.getParameterCount() > 0 && method.getParameterTypes()[0] == int.class;
        return switch (call.name() + "/" + method.getParameterCount()) {
            case "size/0" ->
                SymbolicHeap.read(call, self) instanceof Val.Sequence
                        ? CollectionMeanings.common(call, method)
                        : Val.integer(size(call, self));
            case "isEmpty/0" ->
                SymbolicHeap.read(call, self) instanceof Val.Sequence
                        ? CollectionMeanings.common(call, method)
                        : Val.bool(Terms.le(size(call, self), ZERO));
            case "get/1" -> get(call, self, call.term(1, Sort.INT));
            case "getFirst/0", "element/0" -> get(call, self, ZERO);
            case "getLast/0" -> get(call, self, Terms.sub(size(call, self), ONE));
            case "add/1", "addLast/1", "offer/1", "offerLast/1" -> add(call, call.argument(1));
            case "addFirst/1", "offerFirst/1", "push/1" -> insert(call, ZERO, call.argument(1));
            case "add/2" -> insert(call, call.term(1, Sort.INT), call.argument(2));
            case "remove/0", "removeFirst/0", "pop/0" -> remove(call, ZERO);
            case "removeLast/0" -> remove(call, Terms.sub(size(call, self), ONE));
            case "peek/0", "peekFirst/0" -> unlessEmpty(call, inner -> get(inner, self, ZERO));
            case "peekLast/0" -> unlessEmpty(call, inner -> get(inner, self, Terms.sub(size(inner, self), ONE)));
            case "poll/0", "pollFirst/0" -> unlessEmpty(call, inner -> remove(inner, ZERO));
            case "pollLast/0" -> unlessEmpty(call, inner -> remove(inner, Terms.sub(size(inner, self), ONE)));
            case "indexOf/1", "lastIndexOf/1" -> search(call);
            case "replaceAll/1" ->
                replaceAll(call, new StreamMeanings.Boxing(UnaryOperator.class, call.nonNull(1)), false);
            case "addAll/1" -> append(call, call.nonNull(1));
            case "set/2" -> {
                Term index = call.term(1, Sort.INT);
                Val old = get(call, self, index);
                SymbolicHeap.put(
                        call,
                        self,
                        SymbolicCollections.index(index),
                        SymbolicHeap.snapshot(call, SetAndMapMeanings.present(call, call.argument(2))));
                yield old;
            }
            case "remove/1" -> takesIndex ? remove(call, call.term(1, Sort.INT)) : removeElement(call);
            case "subList/2" ->
                new Val.Slice(
                        self,
                        ViewInvalidation.token(call, self),
                        subList(call),
                        LoopAccumulator.plain(call.argument(1)));
            case "clear/0" ->
                self instanceof Val.Slice part
                        ? cut(call, part.list(), call.term(part.start(), Sort.INT), size(call, part))
                        : replace(call, List.of());
            case "sort/1" ->
                replace(
                        call,
                        ComprehensionOperations.sorted(
                                ViewInvalidation.without(call, self),
                                IterationSources.runs(call, self),
                                call.argument(1)));
            case "removeIf/1" -> {
                // refuses a test with effects, before the search for the result can apply them
                List<ElementComprehension> kept = ComprehensionOperations.flatMap(
                        ViewInvalidation.without(call, self), IterationSources.runs(call, self), (inner, it) -> {
                            Term goes = inner.holds(Predicate.class, call.argument(1), inner.path(), it);
                            return List.of(ElementComprehension.of(Terms.not(goes), it));
                        });
                Val found = JdkModelInliner.of(call.named("anyMatch"), StreamModel.class);
                replace(call, kept);
                yield found;
            }
            default -> CollectionMeanings.common(call, method);
        };
    }

    static Val replace(Call call, List<ElementComprehension> runs) {
        SymbolicHeap.write(call, call.nonNull(0), new Val.Sequence(runs));
        return Val.Poison.WORD;
    }

    private static Term size(Call call, Val list) {
        return SymbolicHeap.read(call, list) instanceof Val.Sequence
                ? ComprehensionOperations.count(call, IterationSources.runs(call, list))
                : SymbolicHeap.keyed(call, list).extent();
    }

    static Val get(Call call, Val list, Term index) {
        if (SymbolicHeap.read(call, list) instanceof Val.Sequence) {
            List<ElementComprehension> runs = IterationSources.runs(call, list);
            if (!runs.stream()
                    .allMatch(run -> run.isSingle()
                            && run.element() instanceof Val.Data
                            && run.element().isSet().equals(Literal.TRUE))) {
                return ComprehensionOperations.get(call, runs, index);
            }
            return get(call, asData(call, new Val.Sequence(runs)), index);
        }
        SymbolicCollections.KeyLookup found =
                SymbolicCollections.find(SymbolicHeap.keyed(call, list), SymbolicCollections.index(index));
        call.require(found.has(), "the index is within bounds");
        return SymbolicHeap.entry(call, list, SymbolicCollections.index(index), found.value());
    }

    private static Val unlessEmpty(Call call, Function<Call, Val> operation) {
        Term hasElements = Terms.lt(ZERO, size(call, call.argument(0)));
        Val result = hasElements.equals(Literal.FALSE) ? null : call.guarded(hasElements, operation);
        return result == null ? Val.Data.NULL : Conditionals.join(hasElements, result, Val.Data.NULL);
    }

    private static Val search(Call call) {
        Val list = SymbolicHeap.immutable(
                SymbolicHeap.keyed(call, call.argument(0)).from(Datum.Origin.of(List.class)));
        return JdkModelInliner.call(call, call.name(), list, SetAndMapMeanings.present(call, call.argument(1)));
    }

    private static Val removeElement(Call call) {
        SymbolicHeap.requireMutable(call, call.argument(0));
        Val found = search(call.named("indexOf"));
        if (found instanceof Val.Poison) {
            return found;
        }
        Term index = call.term(found, Sort.INT);
        call.guarded(Terms.le(ZERO, index), inner -> cut(inner, call.argument(0), index, ONE));
        return Val.bool(Terms.le(ZERO, index));
    }

    private static Val remove(Call call, Term index) {
        Val old = get(call, call.argument(0), index);
        cut(call, call.argument(0), index, ONE);
        return old;
    }

    private static Val cut(Call call, Val self, Term from, Term length) {
        Datum.Keyed list = SymbolicHeap.shallow(call, self);
        UnaryOperator<Term> oldIndex = i -> Terms.ite(Terms.lt(i, from), i, Terms.add(i, length));
        SymbolicHeap.write(call, self, reindexed(list, Terms.sub(list.extent(), length), oldIndex));
        return Val.Poison.WORD;
    }

    private static Val insert(Call call, Term index, Val element) {
        Datum.Keyed list = SymbolicHeap.shallow(call, call.argument(0));
        call.require(Terms.and(Terms.le(ZERO, index), Terms.le(index, list.extent())), "the index is within bounds");
        Datum.Keyed wider = reindexed(
                list, Terms.add(list.extent(), ONE), i -> Terms.ite(Terms.lt(i, index), i, Terms.sub(i, ONE)));
        SymbolicHeap.write(
                call,
                call.argument(0),
                SymbolicCollections.put(
                        wider, SymbolicCollections.index(index), call.datum(SetAndMapMeanings.present(call, element))));
        return Val.bool(Literal.TRUE);
    }

    /** Replaces each element of a list or array by what the function makes of it, or of its index. */
    static Val replaceAll(Call call, StreamMeanings.Boxing function, boolean takesIndex) {
        Val self = call.nonNull(0);
        Datum.Keyed old = SymbolicHeap.shallow(call, self);
        Datum.Keyed list =
                SymbolicCollections.over(old, SymbolicCollections.pattern(old.key(), SymbolicCollections.NOTHING));
        Datum value = list.value();
        if (!list.extent().equals(ZERO)) {
            Val argument = new Val.Data(takesIndex ? list.key() : value);
            value = SetAndMapMeanings.element(
                    ViewInvalidation.without(call, self),
                    FoldDomain.unordered(list.variables(), list.has()),
                    inner -> function.apply(inner, List.of(argument)));
        }
        SymbolicHeap.write(call, self, list.with(list.extent(), value instanceof Datum.Nothing ? list.value() : value));
        return Val.Poison.WORD;
    }

    /** An immutable list with the length and the elements of the array, none of which may be null. */
    static Val ofArray(Call call, Val array) {
        Datum.Keyed old = SymbolicHeap.shallow(call, array);
        Datum.Keyed list =
                SymbolicCollections.over(old, SymbolicCollections.pattern(old.key(), SymbolicCollections.NOTHING));
        Datum element = SetAndMapMeanings.element(
                call, FoldDomain.unordered(list.variables(), list.has()), inner -> new Val.Data(list.value()));
        return SymbolicHeap.immutable(list.with(list.extent(), element).from(Datum.Origin.of(List.class)));
    }

    private static Val add(Call call, Val element) {
        Val self = call.argument(0);
        if (!element.isReference() || !isIndexed(call, self)) {
            return append(
                    call,
                    new Val.Sequence(
                            List.of(ElementComprehension.of(Literal.TRUE, IterationSources.element(call, element)))));
        }
        Datum.Keyed list = SymbolicHeap.keyed(call, self);
        SymbolicHeap.write(
                call,
                self,
                new Val.Data(SymbolicCollections.add(list, SymbolicCollections.NOTHING)),
                key -> Literal.FALSE);
        SymbolicHeap.put(
                call, self, SymbolicCollections.index(list.extent()), SetAndMapMeanings.present(call, element));
        return Val.bool(Literal.TRUE);
    }

    private static Val append(Call call, Val more) {
        Val self = call.argument(0);
        boolean isQueue =
                isIndexed(call, self) && SymbolicHeap.keyed(call, self).origin().isQueue();
        List<ElementComprehension> added =
                IterationSources.runs(isQueue ? ViewInvalidation.without(call, self) : call, more);
        Val content;
        if (SymbolicHeap.read(call, self) instanceof Val.Sequence list) {
            content = new Val.Sequence(ComprehensionOperations.concat(list.runs(), added));
        } else {
            content = new Val.Data(concat(
                    SymbolicHeap.keyed(call, self),
                    isIndexed(call, more)
                            ? SymbolicHeap.shallow(call, more)
                            : SymbolicHeap.keyed(call, new Val.Sequence(added))));
        }
        SymbolicHeap.write(call, self, content, key -> Literal.FALSE);
        return Val.bool(ComprehensionOperations.exists(call, added));
    }

    static boolean isIndexed(Call call, Val value) {
        return SymbolicHeap.read(call, value).datum() instanceof Datum.Keyed keyed
                && keyed.origin().family() == List.class;
    }

    private static Val subList(Call call) {
        Term from = call.term(1, Sort.INT);
        Term to = call.term(2, Sort.INT);
        Val self = call.argument(0);
        call.require(
                Terms.and(Terms.le(ZERO, from), Terms.le(from, to), Terms.le(to, size(call, self))),
                "the range is within bounds where subList(…) is called");
        Set<Object> marks = SymbolicHeap.ownership(call).marksOfSublist(call, self);
        if (SymbolicHeap.read(call, self) instanceof Val.Sequence) {
            return new Val.Sequence(
                    ComprehensionOperations.slice(
                            call,
                            IterationSources.runs(call, self),
                            index -> Terms.and(Terms.le(from, index), Terms.lt(index, to))),
                    marks);
        }
        Datum.Keyed part =
                reindexed(SymbolicHeap.shallow(call, self), Terms.sub(to, from), index -> Terms.add(index, from));
        return SymbolicHeap.immutable(part.from(Datum.Origin.of(List.class).sharedWith(marks)));
    }

    static Datum.Keyed reindexed(Datum.Keyed list, Term length, UnaryOperator<Term> oldIndex) {
        return list.with(
                length,
                SymbolicCollections.at(list, oldIndex.apply(list.variables().get(0))));
    }

    private static Datum.Keyed concat(Datum.Keyed a, Datum.Keyed b) {
        if (b.extent().equals(ONE)) {
            return SymbolicCollections.add(a, SymbolicCollections.at(b, ZERO));
        }
        Var index = a.variables().get(0);
        return a.with(
                Terms.add(a.extent(), b.extent()),
                SymbolicCollections.either(
                        Terms.lt(index, a.extent()),
                        a.value(),
                        SymbolicCollections.at(b, Terms.sub(index, a.extent()))));
    }

    /** A sequence as an immutable value; anything else as it is. */
    static Val asData(Call call, Val value) {
        if (!(value instanceof Val.Sequence sequence)) {
            return value;
        }
        Datum.Keyed list = SymbolicCollections.empty(List.class)
                .from(Datum.Origin.of(List.class).sharedWith(sequence.sharers()));
        for (ElementComprehension each : IterationSources.runs(call, value)) {
            if (each.element() instanceof Val.Poison) {
                return each.element();
            }
            Datum present = SetAndMapMeanings.element(call, each.domain(), inner -> each.element());
            if (present instanceof Datum.Nothing) {
                continue;
            }
            ElementComprehension run = new ElementComprehension(each.domain(), new Val.Data(present));
            Datum.Keyed part = SymbolicCollections.empty(List.class);
            Val element = elementAt(call, run, part.variables().get(0));
            list = concat(list, part.with(ComprehensionOperations.count(call, List.of(run)), call.datum(element)));
        }
        return SymbolicHeap.immutable(list);
    }

    /** The element that so many others precede; arbitrary if there is none. */
    private static Val elementAt(Call call, ElementComprehension run, Term place) {
        if (run.isSingle()) {
            return run.element();
        }
        return IndexInterval.ascending(run.domain())
                .map(it -> Substitutions.in(run.element(), Map.of(it.index(), Terms.add(it.from(), place))))
                .orElseGet(() -> ComprehensionOperations.first(
                        call, ComprehensionOperations.slice(call, List.of(run), index -> Terms.eq(index, place))));
    }

    /** The length may be any term, as that of a sublist is: the code has made a list of that length. */
    static List<ElementComprehension> indices(Datum.Keyed list) {
        return IntervalComprehensions.of(ZERO, list.extent())
                .orElseGet(() -> IntervalComprehensions.ofIntegers(ZERO, list.extent()));
    }

    /** The elements of an indexed list or an array, boxed. */
    static List<ElementComprehension> runs(Datum.Keyed list) {
        if (list.value() instanceof Datum.Nothing) {
            return List.of();
        }
        return indices(list).stream()
                .map(run -> new ElementComprehension(
                        run.domain(), new Val.Data(SymbolicCollections.at(list, Numbers.asInt(run.element())))))
                .toList();
    }
}
