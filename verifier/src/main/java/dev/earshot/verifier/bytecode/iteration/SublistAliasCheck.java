package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.values.DatumParts;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a stored sublist if the state may hold its list too, since engines stop such a run. A position is the path
 * from a field to a collection in it.
 */
@NullMarked
final class SublistAliasCheck {
    /**
     * Marks a sublist among its sharers.
     *
     * @param lists the marks of the values that hold its list
     * @param isLocal whether its list was made in this step, so that no other value can hold it
     */
    record Mark(Site site, Set<Object> lists, boolean isLocal) {}

    private record Held(Object position, Set<Object> marks) {}

    private final List<Held> held = new ArrayList<>();
    /** Where some step leaves a list or an array that is not known to be held there alone. */
    private final Set<Object> shared = new HashSet<>();

    void holds(Object position, Set<Object> marks) {
        held.add(new Held(position, marks));
    }

    void holds(Object position, Datum datum) {
        if (datum instanceof Datum.Keyed keyed) {
            holds(position, keyed.origin().sharers());
            if (!keyed.origin().sharers().isEmpty()) {
                mayShare(position, keyed.origin().type());
            }
            // two positions stand for all elements
            holds(List.of(position, 0), keyed.value());
            holds(List.of(position, 1), keyed.value());
        } else {
            List<Datum> parts = DatumParts.parts(datum);
            for (int i = 0; i < parts.size(); i++) {
                holds(datum instanceof Datum.Product ? List.of(position, i) : position, parts.get(i));
            }
        }
    }

    void mayShare(Object position, Class<?> type) {
        if (Datum.Origin.of(type).isIndexed()) {
            shared.add(position);
        }
    }

    /** Checks all steps that were read so far. */
    void requireAlone(Refusals refusals) {
        for (Held each : held) {
            for (Object mark : each.marks) {
                if (mark instanceof Mark sublist && !isAlone(sublist, each.position)) {
                    refusals.add(
                            sublist.site,
                            "a sublist is stored, and the state may also hold the list that it shows; store a copy, as in List.copyOf(list.subList(from, to))",
                            "subList");
                }
            }
        }
    }

    private boolean isAlone(Mark sublist, Object position) {
        return (sublist.isLocal || Set.of(position).containsAll(shared))
                && held.stream()
                        .allMatch(each ->
                                each.position.equals(position) || Collections.disjoint(each.marks, sublist.lists));
    }
}
