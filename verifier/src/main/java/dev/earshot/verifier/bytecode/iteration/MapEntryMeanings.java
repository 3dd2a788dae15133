package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries of maps. An entry of a mutable map shows later changes, so besides its key and value it has a mark that
 * says in which state it was taken. The mark is an empty collection, because joins unite the sharers of those.
 */
final class MapEntryMeanings {

    /**
     * Where an entry comes from.
     *
     * @param map null unless the entry is certain to write through to it
     * @param keepsKey false if it may be of a TreeMap, which gives the entry of a removed key to another key
     */
    private record Taken(@Nullable Val map, Map<Val.Cell, Val> contents, boolean keepsKey) {
        boolean isCurrent(Call call) {
            return call.heap().entrySet().containsAll(contents.entrySet());
        }

        boolean isLeft(Call call) {
            return !Collections.disjoint(call.heap().keySet(), contents.entrySet());
        }
    }

    private static final Object OUTDATED = "outdated";

    /** The mark of an entry that never changes. */
    static final Datum FIXED = mark(Set.of(new Taken(null, Map.of(), true)));

    private MapEntryMeanings() {}

    /** The heap has this key once the cell has left the content. If it returns to it, its entries may be others. */
    static Object former(Object cell, Val content) {
        return Map.entry(cell, content);
    }

    static Datum of(Datum key, Datum value, Datum mark) {
        return new Datum.Product(Map.Entry.class, List.of(key, value, mark));
    }

    /** The mark of entries that are taken now. Only an iterator never copies them. */
    static Datum mark(Call call, Val map, boolean isOfIterator) {
        if (!map.isReference()) {
            return FIXED;
        }
        Map<Val.Cell, Val> contents = ViewInvalidation.contents(call, map);
        return mark(Set.of(new Taken(
                isOfIterator && map instanceof Val.Cell cell && contents.containsKey(cell) ? map : null,
                contents,
                HashMap.class.isAssignableFrom(
                        SymbolicHeap.keyed(call, map).origin().type()))));
    }

    private static Datum mark(Set<Object> sources) {
        return SymbolicCollections.empty(Taken.class)
                .from(Datum.Origin.of(Taken.class).sharedWith(sources));
    }

    static boolean isMark(Datum datum) {
        return datum instanceof Datum.Keyed keyed && keyed.origin().type() == Taken.class;
    }

    private static Set<Object> sources(Datum mark) {
        return mark instanceof Datum.Keyed keyed ? keyed.origin().sharers() : Set.of();
    }

    /** The mark in the next iteration of a loop, where the same symbols stand for another state. */
    static Datum carried(Call beforeLoop, Datum mark) {
        Set<Object> sources = new HashSet<>(sources(mark));
        if (sources.stream().anyMatch(each -> each instanceof Taken taken && !taken.isCurrent(beforeLoop))) {
            sources.add(OUTDATED);
        }
        return mark(sources);
    }

    static Val operate(Call call, Datum.Product entry) {
        Datum key = entry.components().get(0);
        Set<Object> sources = sources(entry.components().get(2));
        int part = List.of("getKey", "getValue").indexOf(call.name());
        if (part >= 0
                && sources.stream()
                        .allMatch(each -> each instanceof Taken taken
                                && ((part == 0 && taken.keepsKey) || (taken.isCurrent(call) && !taken.isLeft(call))))) {
            return new Val.Data(entry.components().get(part));
        }
        if (sources.size() == 1
                && sources.iterator().next() instanceof Taken taken
                && taken.map != null
                && ViewInvalidation.keepsKeys(call, taken.map, taken.contents)) {
            Val value = new Val.Data(SymbolicCollections.find(SymbolicHeap.shallow(call, taken.map), key)
                    .value());
            if (part >= 0) {
                return part == 0 ? new Val.Data(key) : value;
            }
            if (call.name().equals("setValue")) {
                SymbolicHeap.put(call, taken.map, key, SetAndMapMeanings.present(call, call.argument(1)));
                return value;
            }
        }
        throw call.refusal(
                part < 0
                        ? call.name() + " of this entry; use getKey, getValue and put"
                        : "an entry is used after its map has changed; keep its key and value in variables first");
    }
}
