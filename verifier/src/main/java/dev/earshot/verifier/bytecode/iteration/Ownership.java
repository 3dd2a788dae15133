package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.transition.Datum;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Each step starts as if every field had a mutable collection of its own. That is right for the fields that are changed
 * in place, because no step may leave one of those with a shared or immutable collection.
 */
public final class Ownership {
    /** An object, or with {@code isInner} the collections in it. */
    private record Part(Object owner, boolean isInner) {}

    /** Stands for all cells that are made in loops, whose bodies are read several times. */
    private static final Object REPEATED = new Object();

    private final Set<Part> lent = new HashSet<>();
    private final Map<Val.Cell, Field> fields = new HashMap<>();
    private final Map<Part, Site> changed = new LinkedHashMap<>();
    private final Set<Part> shared = new HashSet<>();
    private boolean isUpdate;

    private final Set<Object> refused = new HashSet<>();

    Ownership() {}

    /** Gives the collections in the fields cells, at the start of {@code init} or {@code update}. */
    public void enter(Call call) {
        for (Map.Entry<Object, Val> entry : List.copyOf(call.heap().entrySet())) {
            if (entry.getKey() instanceof Field field
                    && entry.getValue().target() instanceof Val.Data data
                    && data.datum() instanceof Datum.Keyed keyed) {
                isUpdate = call.machine().target.kind == Target.Kind.UPDATE;
                Val.Cell cell = Store.allocate(call, isUpdate ? (Datum.Keyed) owned(keyed) : keyed);
                fields.put(cell, field);
                call.heap().put(field, Conditionals.join(entry.getValue().isSet(), cell, Val.Data.NULL));
            }
        }
    }

    private static Datum owned(Datum datum) {
        return Datum.target(datum) instanceof Datum.Keyed keyed
                ? Datum.nullable(Datum.isSet(datum), Store.owned(keyed).with(keyed.extent(), owned(keyed.value())))
                : datum;
    }

    /** Puts values into the fields again, and refuses the changes that could reach a shared or immutable collection. */
    public void leave(Call call) {
        Map<Field, Map<Val.Cell, Integer>> roots = new LinkedHashMap<>();
        Set<Object> loans = new HashSet<>();
        for (Map.Entry<Object, Val> entry : List.copyOf(call.heap().entrySet())) {
            if (entry.getKey() instanceof Field field) {
                roots.put(field, Store.roots(call, entry.getValue()));
                Val content = content(call, entry.getValue());
                call.heap().put(field, content);
                if (content instanceof Val.Data data) {
                    collect(data.datum(), new Part(field, false), true, loans);
                }
            }
        }
        roots.forEach((field, own) -> own.forEach((cell, depth) -> {
            boolean isAliased = depth > 0
                    || !fields.getOrDefault(cell, field).equals(field)
                    || loans.contains(loan(cell, false))
                    || roots.values().stream()
                                    .filter(other -> other.containsKey(cell))
                                    .count()
                            > 1;
            if (isAliased) {
                shared.add(new Part(field, false));
            }
            if (isAliased || loans.contains(loan(cell, true))) {
                shared.add(new Part(field, true));
            }
        }));
        changed.forEach((part, site) -> {
            if (shared.contains(part) && refused.add(part.owner)) {
                call.machine()
                        .refusals
                        .add(
                                site,
                                new Unreadable(
                                        "field " + ((Field) part.owner).getName()
                                                + " is changed in place, but may hold a collection that is immutable, received or held elsewhere too; store copies, as in new HashSet<>(set)"));
            }
        });
    }

    private static Val content(Call call, Val value) {
        if (value instanceof Val.Either either) {
            return Conditionals.join(
                    either.condition(),
                    content(Store.where(call, either.condition()), either.then()),
                    content(Store.where(call, Terms.not(either.condition())), either.otherwise()));
        }
        if (value instanceof Val.Cell cell && call.heap().get(value) instanceof Val.Sequence) {
            Datum.Keyed list = Store.keyed(call, value);
            return new Val.Data(list.from(Datum.Origin.of(cell.type())));
        }
        return value instanceof Val.Clash ? value : Lists.asData(call, Store.read(call, value));
    }

    private void collect(Datum datum, Part part, boolean canChange, Set<Object> loans) {
        if (datum instanceof Datum.Keyed keyed) {
            loans.addAll(keyed.origin().sharers());
            if (canChange && !keyed.origin().sharers().isEmpty()) {
                shared.add(part);
            }
            collect(keyed.value(), new Part(part.owner, true), canChange, loans);
        } else if (datum instanceof Datum.Maybe maybe) {
            collect(maybe.content(), part, canChange, loans);
        } else if (datum instanceof Datum.Table table) {
            collect(table.content(), part, false, loans);
        } else if (datum instanceof Datum.Product product) {
            product.components().forEach(each -> collect(each, part, false, loans));
        } else if (datum instanceof Datum.Choice choice) {
            choice.cases().forEach(each -> collect(each.content(), part, false, loans));
        }
    }

    /** Notes that a value holds what lies this deep in the cell; the result marks that value. */
    Object lend(Val.Cell cell, int depth) {
        lent.add(new Part(cell, true));
        lent.add(new Part(cell, depth > 0));
        return loan(cell, depth > 0);
    }

    private static Part loan(Val.Cell cell, boolean isInner) {
        return new Part(cell.made().isRepeated() ? REPEATED : cell, isInner);
    }

    boolean isNew(Val.Cell cell) {
        return !fields.containsKey(cell) && !lent.contains(new Part(cell, true));
    }

    /** Notes a change this deep in the cell, and tells whether no value holds what changes. */
    boolean mayChange(Val.Cell cell, int depth, Site site) {
        Field field = fields.get(cell);
        boolean may = !lent.contains(new Part(cell, depth > 0));
        if (may && field != null && isUpdate) {
            changed.put(new Part(field, depth > 0), site);
        }
        return may;
    }
}
