package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Iterators and streams, which can be traversed once. The heap holds the source of each that is still unused. */
final class IteratorMeanings {
    /** With the elements of the loops and lambdas around the place where it was made, and the heap there. */
    private record Unused(Val source, List<Var> within, Map<Object, Val> heap) {}

    /** All elements but the first. */
    private record Rest(Val source) implements IterationSources.LazyElements {
        @Override
        public List<ElementComprehension> runs(Call now) {
            return ComprehensionOperations.slice(
                    now, IterationSources.runs(now, source), index -> Terms.lt(Terms.integer(0), index));
        }
    }

    /** The element that a loop is at. Its source must be unchanged until {@code next()} takes it. */
    private record Current(Val element, Val source) {}

    private IteratorMeanings() {}

    static Val open(Call call, Class<?> type, Val source) {
        Val cursor = new Val.Opaque(type, call.machine().number());
        hold(call, cursor, ViewInvalidation.watched(call, source, type == Iterator.class));
        return cursor;
    }

    private static void hold(Call call, Val cursor, Val source) {
        Map<Object, Val> heap = new LinkedHashMap<>(call.heap());
        heap.keySet().removeIf(Val.Opaque.class::isInstance);
        Unused unused = new Unused(source, call.path().elements(), heap);
        call.heap().put(cursor, new Val.Opaque(Iterator.class, unused));
    }

    /** The heap of the call, with the iterator at the start of an iteration. */
    static Map<Object, Val> at(Call call, Val iterator, Val source, Val element) {
        Call own = call.apart();
        hold(own, iterator, new Val.Opaque(Iterator.class, new Current(element, source)));
        return own.heap();
    }

    static Val take(Call call, Val cursor) {
        Val source = peek(call, cursor);
        call.heap().remove(cursor);
        return source;
    }

    private static Val peek(Call call, Val cursor) {
        if (call.heap().get(cursor) instanceof Val.Opaque held
                && held.content() instanceof Unused unused
                && unused.within.equals(call.path().elements())) {
            Val watched = current(unused.source).map(Current::source).orElse(unused.source);
            IterationSources.requireUnaffected(call.in(unused.heap), watched, call.heap());
            return unused.source;
        }
        throw call.refusal(
                "an iterator or stream that may have been used before; make a new one, as for (M m : in) does, and test hasNext() first in a loop");
    }

    /** A method of an iterator. */
    static Val operate(Call call) {
        return switch (call.name()) {
            case "hasNext" -> hasNext(call);
            case "next" -> next(call);
            default -> throw JdkModelInliner.unsupported(call);
        };
    }

    private static Val hasNext(Call call) {
        Val source = peek(call, call.argument(0));
        return Val.bool(
                current(source).isPresent()
                        ? Literal.TRUE
                        : ComprehensionOperations.exists(call, IterationSources.runs(call, source)));
    }

    private static Val next(Call call) {
        Val source = take(call, call.argument(0));
        if (current(source).isPresent()) {
            return current(source).get().element;
        }
        List<ElementComprehension> runs = IterationSources.runs(call, source);
        Val first = ComprehensionOperations.requireFirst(call, runs);
        if (runs.stream()
                        .allMatch(
                                run -> run.domain().isOrdered() && run.domain().isOfProcesses())
                && !(source instanceof Val.Opaque view && view.content() instanceof Rest)) {
            hold(call, call.argument(0), IterationSources.view(Iterable.class, new Rest(source)));
        }
        return first;
    }

    private static Optional<Current> current(Val source) {
        return source instanceof Val.Opaque at && at.content() instanceof Current current
                ? Optional.of(current)
                : Optional.empty();
    }
}
