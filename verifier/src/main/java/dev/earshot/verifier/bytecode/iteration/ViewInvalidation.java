package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.folds.LinearArithmeticProver;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether an iterator, a stream or a sublist is still valid. Each has a cell, its token, which a change of the
 * collection spoils, also one that leaves the content as it was.
 */
final class ViewInvalidation {

    /** The content of a token. It has keys if the view goes through a map, whose values may then be replaced. */
    private record Watch(
            Val collection, Map<Val.Cell, Integer> roots, Map<Val.Cell, Val> contents, Datum.@Nullable Keyed keys) {}

    private static final Val SPOILED = new Val.Clash(
            "an iterator or a part of a collection is used after the collection has changed; make a copy first");

    private ViewInvalidation() {}

    static Val token(Call call, Val collection) {
        return token(call, collection, null);
    }

    private static Val token(Call call, Val collection, Datum.@Nullable Keyed keys) {
        return SymbolicHeap.allocate(
                call,
                Iterator.class,
                new Val.Live(
                        new Watch(collection, SymbolicHeap.roots(call, collection), contents(call, collection), keys)));
    }

    /** What the cells hold in which the collection may lie. A content that has returned equals no other. */
    static Map<Val.Cell, Val> contents(Call call, Val collection) {
        Map<Val.Cell, Val> contents = new HashMap<>();
        for (Val.Cell root : SymbolicHeap.roots(call, collection).keySet()) {
            Val now = call.heap().getOrDefault(root, SPOILED);
            contents.put(
                    root,
                    call.heap().containsKey(MapEntryMeanings.former(root, now)) ? new Val.Live(new Object()) : now);
        }
        return contents;
    }

    /** The source of a cursor, which is refused once the cursor is invalid. */
    static Val watched(Call call, Val source, boolean isIterator) {
        SetAndMapMeanings.View view =
                source instanceof Val.Opaque opaque && opaque.content() instanceof SetAndMapMeanings.View of
                        ? of
                        : null;
        Val collection = view == null ? source : view.map();
        if (!collection.isReference() || SymbolicHeap.read(call, collection) instanceof Val.Poison) {
            return source;
        }
        List<ElementComprehension> fixed =
                isIterator && view != null && !view.part().equals("values")
                        ? SetAndMapMeanings.runs(call, collection, view.part(), true)
                        : null;
        Val token = token(call, collection, fixed == null ? null : SymbolicHeap.keyed(call, collection));
        return IterationSources.view(Iterable.class, now -> {
            SymbolicHeap.read(now, token);
            return fixed == null ? IterationSources.runs(now, source) : fixed;
        });
    }

    /** Spoils the views of the collection and of those in it. The key, if any, is all that a {@code put} changes. */
    static void spoil(Call call, Val collection, @Nullable Datum key) {
        Map<Val.Cell, Integer> changed = SymbolicHeap.roots(call, collection);
        written(call).addAll(changed.keySet());
        call.heap().replaceAll((place, value) -> {
            Watch watch = watch(value);
            boolean survives = watch == null
                    || !SymbolicHeap.liesWithin(watch.roots, changed)
                    || (key != null
                            && watch.keys != null
                            && watch.collection.equals(collection)
                            && LinearArithmeticProver.follows(
                                    call.path().all(),
                                    SymbolicCollections.find(watch.keys, key).has()));
            return survives ? value : SPOILED;
        });
    }

    /** The cells of the changes that were read so far, on any path, oldest first. */
    static List<Val.Cell> written(Call call) {
        return ((LoopAndCollectionReader) call.machine().iteration).written;
    }

    private static @Nullable Watch watch(Val value) {
        return value instanceof Val.Live live && live.object() instanceof Watch watch ? watch : null;
    }

    /** Whether the map has only had values replaced since an iterator found these contents. */
    static boolean keepsKeys(Call call, Val map, Map<Val.Cell, Val> contents) {
        return call.heap().values().stream()
                .map(ViewInvalidation::watch)
                .anyMatch(watch -> watch != null && watch.collection.equals(map) && watch.contents.equals(contents));
    }

    /** The call for a function that the JDK applies while the collection is half changed, and which so must not read it. */
    static Call without(Call call, Val collection) {
        Map<Object, Val> heap = new LinkedHashMap<>(call.heap());
        Val hidden = new Val.Clash("an argument reads the collection while the call changes it; let it read a copy");
        Set<Val.Cell> roots = SymbolicHeap.roots(call, collection).keySet();
        heap.replaceAll((place, value) -> {
            Watch watch = watch(value);
            return watch == null || Collections.disjoint(watch.roots.keySet(), roots) ? value : hidden;
        });
        roots.forEach(root -> heap.put(root, hidden));
        return call.in(heap);
    }
}
