package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Reads and writes mutable objects. A reference is a cell of the heap, or a choice between references, so aliases are
 * exact. An object that becomes part of a value is copied into it, and may not change afterwards.
 */
final class SymbolicHeap {
    private static final String SHARED =
            "this changes a collection that is immutable, received, or also held by another value;"
                    + " change a copy, as in new HashSet<>(set)";

    private SymbolicHeap() {}

    static Val.Cell allocate(Call call, Class<?> type, Val content) {
        Val.Cell cell = new Val.Cell(call.machine().number(), type, call.path());
        call.heap().put(cell, content);
        return cell;
    }

    static Val.Cell allocate(Call call, Datum.Keyed content) {
        return allocate(call, content.origin().type(), new Val.Data(content));
    }

    /** What the reference refers to; any other value as it is. */
    static Val read(Call call, Val value) {
        value.requireUsable(call.name());
        if (value instanceof Val.Cell cell && UserClassObjects.isOne(cell)) {
            ownership(call).lend(cell, 0);
            return UserClassObjects.value(call, cell, (field, held) -> snapshot(call, held));
        }
        if (value instanceof Val.Cell) {
            return read(call, held(call, value));
        }
        if (value instanceof Val.Entry entry) {
            Val owner = read(call, entry.owner());
            return owner instanceof Val.Poison
                    ? owner
                    : new Val.Data(Datum.target(SymbolicCollections.find(keyed(call, owner), entry.key())
                            .value()));
        }
        if (value instanceof Val.Slice slice) {
            read(call, slice.token());
            return slice.part();
        }
        if (!(value instanceof Val.Either either)) {
            return value;
        }
        Val a = read(call, either.then());
        Val b = read(call, either.otherwise());
        if (a instanceof Val.Sequence != b instanceof Val.Sequence) {
            a = ListMeanings.asData(where(call, either.condition()), a);
            b = ListMeanings.asData(where(call, Terms.not(either.condition())), b);
        }
        return read(call, Conditionals.join(either.condition(), a, b));
    }

    static Call where(Call call, Term condition) {
        return call.on(call.path().when(condition));
    }

    private static Val held(Call call, Val cell) {
        return call.heap()
                .getOrDefault(
                        cell,
                        new Val.Clash("a collection outlives the lambda or iteration that made it; make it outside"));
    }

    /** The content as a value. A sequence does not know the class of its list, but the reference does. */
    private static Val asData(Call call, Val reference) {
        Val content = ListMeanings.asData(call, read(call, reference));
        Class<?> type = Casts.given(reference);
        return type != null
                        && type != Object.class
                        && content.datum() instanceof Datum.Keyed list
                        && list.origin().type() == List.class
                ? new Val.Data(
                        list.from(Datum.Origin.of(type).sharedWith(list.origin().sharers())))
                : content;
    }

    static Datum.Keyed keyed(Call call, Val reference) {
        Val content = asData(call, reference);
        if (content.target().datum() instanceof Datum.Keyed keyed) {
            return keyed;
        }
        throw call.refusal(
                "a collection or array that other code can change, or that holds no data; use a field of the process, or a constant from List.of");
    }

    /** The value of an entry; a reference to it if it is a collection. */
    static Val entry(Call call, Val owner, Datum key, Datum value) {
        if (!(Datum.target(value) instanceof Datum.Keyed inner) || !owner.isReference()) {
            return new Val.Data(value);
        }
        return Conditionals.join(
                Datum.isSet(value), allocate(call, inner.origin().type(), new Val.Entry(owner, key)), Val.Data.NULL);
    }

    static void write(Call call, Val reference, Datum content) {
        write(call, reference, new Val.Data(content));
    }

    static void write(Call call, Val reference, Val content) {
        write(call, reference, content, key -> Literal.TRUE);
    }

    /** Gives the object a new content, in which the entries at some keys are other objects than before. */
    static void write(Call call, Val reference, Val content, java.util.function.Function<Datum, Term> isReplaced) {
        ViewInvalidation.spoil(call, reference, null);
        replace(call, reference, content, isReplaced);
    }

    /** Refuses an object that must not change. An immutable one throws even where a method would leave it as it is. */
    static void requireMutable(Call call, Val reference) {
        assign(call.apart(), reference, read(call, reference), Literal.TRUE, 0);
    }

    /** Whether an object with these roots may be the other one, or lie in it. */
    static boolean liesWithin(Map<Val.Cell, Integer> roots, Map<Val.Cell, Integer> other) {
        return other.entrySet().stream().anyMatch(root -> roots.getOrDefault(root.getKey(), -1) >= root.getValue());
    }

    private static void replace(
            Call call, Val reference, Val content, java.util.function.Function<Datum, Term> isReplaced) {
        Map<Val.Cell, Integer> roots = roots(call, reference);
        int depth = roots.values().stream().max(Integer::compare).orElse(0);
        for (Object key : List.copyOf(call.heap().keySet())) {
            if (key instanceof Val.Cell cell && held(call, cell).isReference()) {
                call.heap().put(cell, leaves(held(call, cell), leaf -> {
                    if (!(leaf instanceof Val.Entry entry) || !liesWithin(roots(call, entry.owner()), roots)) {
                        return leaf;
                    }
                    // only for the same reference is it certain that the entry has left its collection
                    return entry.owner().equals(reference) && depth == 0
                            ? Conditionals.join(
                                    isReplaced.apply(entry.key()),
                                    new Val.Data(lent(keyed(call, entry), Set.of(Datum.Origin.FOREIGN))),
                                    entry)
                            : new Val.Clash("an inner collection is used after its owner has changed; get it again");
                }));
            }
        }
        assign(call, reference, content, Literal.TRUE, 0);
    }

    private static Val leaves(Val value, UnaryOperator<Val> change) {
        return value instanceof Val.Either either ? either.map(each -> leaves(each, change)) : change.apply(value);
    }

    private static void assign(Call call, Val reference, Val content, Term guard, int depth) {
        if (reference.equals(Val.Data.NULL)
                || (!guard.equals(Literal.TRUE)
                        && call.path().imply(Terms.not(guard)).equals(Literal.TRUE))) {
            return;
        }
        if (reference instanceof Val.Either either) {
            assign(call, either.then(), content, Terms.and(guard, either.condition()), depth);
            assign(call, either.otherwise(), content, Terms.and(guard, Terms.not(either.condition())), depth);
        } else if (reference instanceof Val.Entry entry
                && keyed(call, entry).origin().sharers().isEmpty()) {
            Datum.Keyed changed = SymbolicCollections.put(
                    keyed(call, entry.owner()),
                    entry.key(),
                    keyed(call, content).from(keyed(call, entry).origin()));
            assign(call, entry.owner(), new Val.Data(changed), guard, depth + 1);
        } else if (reference instanceof Val.Cell cell && held(call, cell).isReference()) {
            assign(call, held(call, cell), content, guard, depth);
        } else if (reference instanceof Val.Cell cell
                && isOwned(held(call, cell))
                && ownership(call).mayChange(cell, depth, call.site())) {
            if (call.path().lambdas() != cell.made().lambdas()) {
                throw call.refusal(
                        "a lambda that is applied to several elements changes a collection; change it in forEach or in a loop");
            }
            Val old = held(call, cell);
            Val now = old instanceof Val.Sequence
                    ? new Val.Sequence(
                            content instanceof Val.Sequence list ? list.runs() : IterationSources.runs(call, content))
                    : new Val.Data(keyed(call, content).from(keyed(call, old).origin()));
            call.heap().put(cell, Conditionals.join(guard, now, old));
            if (!now.equals(old) && old instanceof Val.Data) {
                call.heap().put(MapEntryMeanings.former(cell, old), Val.Unset.UNSET);
            }
        } else {
            throw call.refusal(SHARED);
        }
    }

    private static boolean isOwned(Val content) {
        return !(content.datum() instanceof Datum.Keyed keyed)
                || keyed.origin().sharers().isEmpty();
    }

    static Datum.Keyed owned(Datum.Keyed keyed) {
        return keyed.from(keyed.origin().sharedWith(Set.of()));
    }

    /** Puts the value at the key. A new collection moves there, so that it can still be changed. */
    static void put(Call call, Val owner, Datum key, Val value) {
        List<Val.Cell> moved = new ArrayList<>();
        boolean moves = value.isReference() && canMove(call, value, new Val.Entry(owner, key), moved);
        Datum stored = moves
                ? Datum.nullable(value.isSet(), owned(keyed(call, value.target())))
                : call.datum(LoopAccumulator.plain(value));
        Map<Val.Cell, Val> seen = new LinkedHashMap<>();
        if (moves) {
            ViewInvalidation.spoil(call, value, null);
            leaves(value, leaf -> {
                if (leaf instanceof Val.Cell cell
                        && read(call, cell).datum() instanceof Datum.Keyed keyed
                        && !(Datum.target(keyed.value()) instanceof Datum.Keyed)) {
                    seen.put(cell, immutable(keyed));
                }
                return leaf;
            });
        }
        ViewInvalidation.spoil(call, owner, key);
        replace(
                call,
                owner,
                new Val.Data(SymbolicCollections.put(keyed(call, owner), key, stored)),
                other -> SymbolicCollections.same(key, other));
        if (moves) {
            Val gone = new Val.Clash(
                    "a collection is used after it may have been put into another one; get it from there");
            if (value instanceof Val.Cell && !held(call, value).isReference() && isOwned(held(call, value))) {
                call.heap().put(value, new Val.Entry(owner, key));
            } else {
                moved.forEach(cell -> call.heap().put(cell, gone));
                // wherever they are now, they can be read until the entry changes
                Val entry = new Val.Entry(owner, key);
                seen.forEach((cell, content) -> call.heap()
                        .put(cell, new Val.Slice(entry, ViewInvalidation.token(call, entry), content, Val.Data.NULL)));
            }
        }
    }

    /** Collects the cells that may refer to the value. */
    private static boolean canMove(Call call, Val value, Val.Entry to, List<Val.Cell> cells) {
        if (value instanceof Val.Either either) {
            return canMove(call, either.then(), to, cells) && canMove(call, either.otherwise(), to, cells);
        }
        if (!(value instanceof Val.Cell cell) || UserClassObjects.isOne(cell)) {
            return value.equals(Val.Data.NULL);
        }
        cells.add(cell);
        Val content = held(call, cell);
        if (content.equals(to)) {
            call.heap().forEach((key, other) -> {
                if (key instanceof Val.Cell alias
                        && other.isReference()
                        && !Collections.disjoint(
                                roots(call, other).keySet(), roots(call, to).keySet())) {
                    cells.add(alias);
                }
            });
            return keyed(call, cell).origin().sharers().isEmpty();
        }
        return !content.isReference()
                && isOwned(content)
                && ownership(call).isNew(cell)
                && cell.made().elements().equals(call.path().elements());
    }

    /** The cells in whose content the object may lie, each with how deep. */
    static Map<Val.Cell, Integer> roots(Call call, Val value) {
        Map<Val.Cell, Integer> roots = new LinkedHashMap<>();
        if (value instanceof Val.Either either) {
            roots.putAll(roots(call, either.then()));
            roots(call, either.otherwise())
                    .forEach((root, depth) -> roots.merge(root, depth, (a, b) -> {
                        if (!a.equals(b)) {
                            throw new Unreadable(
                                    "a variable holds either a collection or a part of it; use a variable for each");
                        }
                        return a;
                    }));
        } else if (value instanceof Val.Slice slice) {
            roots.putAll(roots(call, slice.list()));
        } else if (value instanceof Val.Entry entry) {
            roots(call, entry.owner()).forEach((root, depth) -> roots.put(root, depth + 1));
        } else if (value instanceof Val.Cell cell) {
            roots.putAll(held(call, cell).isReference() ? roots(call, held(call, cell)) : Map.of(cell, 0));
        }
        return roots;
    }

    /** The object as a value. */
    static Val snapshot(Call call, Val value) {
        if (value instanceof Val.Either either) {
            return Conditionals.join(
                    either.condition(),
                    snapshot(where(call, either.condition()), either.then()),
                    snapshot(where(call, Terms.not(either.condition())), either.otherwise()));
        }
        Val content = asData(call, value);
        return value.isReference() && content instanceof Val.Data data
                ? new Val.Data(lent(data.datum(), lend(call, value, 0)))
                : content;
    }

    /** The content for a shallow copy or a traversal, which shares the inner collections. */
    static Datum.Keyed shallow(Call call, Val reference) {
        Datum.Keyed keyed = keyed(call, reference);
        return Datum.target(keyed.value()) instanceof Datum.Keyed
                ? keyed.with(keyed.extent(), lent(keyed.value(), lend(call, reference, 1)))
                : keyed;
    }

    static Set<Object> lend(Call call, Val reference, int below) {
        Set<Object> loans = new HashSet<>(Set.of(Datum.Origin.FOREIGN));
        roots(call, reference)
                .forEach((root, depth) -> loans.add(ownership(call).lend(root, depth + below)));
        return loans;
    }

    static Datum lent(Datum datum, Set<Object> sharers) {
        if (!(Datum.target(datum) instanceof Datum.Keyed keyed)) {
            return datum;
        }
        return Datum.nullable(
                Datum.isSet(datum),
                keyed.from(keyed.origin().or(keyed.origin().sharedWith(sharers)))
                        .with(keyed.extent(), lent(keyed.value(), sharers)));
    }

    /** The marks of those who may hold the list, set, map or array too. */
    static Set<Object> sharers(Call call, Val value) {
        return read(call, value) instanceof Val.Sequence list
                ? list.sharers()
                : keyed(call, value).origin().sharers();
    }

    static Val immutable(Datum.Keyed keyed) {
        return new Val.Data(lent(keyed, Set.of(Datum.Origin.FOREIGN)));
    }

    static CollectionOwnership ownership(Call call) {
        return ((LoopAndCollectionReader) call.machine().iteration).ownership();
    }
}
