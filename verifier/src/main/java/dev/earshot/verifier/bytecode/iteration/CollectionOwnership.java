package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.folds.LinearArithmeticProver;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Casts;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.DatumParts;
import dev.earshot.verifier.bytecode.values.SequencePartField;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Each step starts as if every field had a mutable collection of its own. That is right for the fields that are changed
 * in place, because no step may leave one of those with a shared or immutable collection.
 */
public final class CollectionOwnership {
    /** An object, or with {@code isInner} the collections in it. */
    private record Part(Object owner, boolean isInner) {}

    /** When a place ends a step with a cell, or with a collection in it. */
    private record Holding(List<Object> place, Val.Cell cell, boolean isInner, Term when) {
        boolean overlaps(Holding other) {
            return cell.equals(other.cell)
                    && !place.equals(other.place)
                    && !LinearArithmeticProver.follows(when, Terms.not(other.when));
        }
    }

    /** Marks a sublist among its sharers, with the place where it was taken. */
    private record Sublist(Site site) {}

    /** Stands for all cells that are made in loops, whose bodies are read several times. */
    private static final Object REPEATED = new Object();

    private final Set<Part> lent = new HashSet<>();
    private final Map<Val.Cell, List<Object>> fields = new HashMap<>();
    private final Map<Part, Site> changed = new LinkedHashMap<>();
    private final Set<Part> shared = new HashSet<>();
    private boolean isUpdate;

    private final Set<Object> refused = new HashSet<>();

    CollectionOwnership() {}

    /** Gives the collections in the fields cells, at the start of {@code init} or {@code update}. */
    public void enter(Call call) {
        isUpdate = call.target().kind == Target.Kind.UPDATE;
        new LinkedHashMap<>(call.heap()).forEach((key, value) -> {
            if (SequencePartField.isKey(key)) {
                call.heap().put(key, inCells(call, List.of(key), value));
            }
        });
    }

    /** The place is a field of the process, followed by fields of helper objects. */
    private Val inCells(Call call, List<Object> place, Val value) {
        Datum datum = value.target().datum();
        Val.Cell cell;
        if (datum instanceof Datum.Keyed keyed) {
            cell = SymbolicHeap.allocate(call, isUpdate ? (Datum.Keyed) owned(keyed) : keyed);
        } else if (datum instanceof Datum.Product helper && Casts.isHelper(value.target())) {
            cell = UserClassObjects.allocate(
                    call,
                    helper.type(),
                    helper.components().stream().<Val>map(Val.Data::new).toList());
            for (StackFrame.Member member : UserClassObjects.members(cell)) {
                call.heap()
                        .put(
                                member,
                                inCells(
                                        call,
                                        inside(place, member.field()),
                                        UserClassObjects.get(call, cell, member.field())));
            }
        } else {
            return value;
        }
        fields.put(cell, place);
        return Conditionals.join(value.isSet(), cell, Val.Data.NULL);
    }

    private static List<Object> inside(List<Object> place, Field field) {
        return Stream.concat(place.stream(), Stream.of(field)).toList();
    }

    private static Datum owned(Datum datum) {
        return Datum.target(datum) instanceof Datum.Keyed keyed
                ? Datum.nullable(
                        Datum.isSet(datum), SymbolicHeap.owned(keyed).with(keyed.extent(), owned(keyed.value())))
                : datum;
    }

    /** Puts values into the fields again, and refuses the changes that could reach a shared or immutable collection. */
    public void leave(Call call) {
        List<Holding> roots = new ArrayList<>();
        Set<Object> loans = new HashSet<>();
        for (Map.Entry<Object, Val> entry : List.copyOf(call.heap().entrySet())) {
            Object field = entry.getKey();
            if (SequencePartField.isKey(field)) {
                call.heap().put(field, content(call, List.of(field), entry.getValue(), roots, loans));
            }
        }
        for (Holding held : roots) {
            Val.Cell cell = held.cell;
            boolean isAliased = held.isInner
                    || !fields.getOrDefault(cell, held.place).equals(held.place)
                    || loans.contains(loan(cell, false))
                    || (UserClassObjects.isOne(cell) && lent.contains(new Part(cell, false)))
                    || roots.stream().anyMatch(held::overlaps);
            if (isAliased) {
                shared.add(new Part(held.place, false));
            }
            if (isAliased || loans.contains(loan(cell, true))) {
                shared.add(new Part(held.place, true));
            }
        }
        refuseSublists(loans.stream(), "stored", call.refusals());
        changed.forEach((part, site) -> {
            if (shared.contains(part) && refused.add(((List<?>) part.owner).get(0))) {
                call.refusals()
                        .add(
                                site,
                                "field "
                                        + SequencePartField.of(((List<?>) part.owner).get(0))
                                                .getName()
                                        + " is changed in place, but may hold an object that is immutable, received or held elsewhere too; store copies, as in new HashSet<>(set)");
            }
        });
    }

    /**
     * Refuses a message or an output that holds a sublist. Engines take only that of an {@code ArrayList}, and the class
     * of a list is not read.
     */
    public static void refuseSublists(Datum value, String use, Refusals refusals) {
        refuseSublists(
                DatumParts.all(value)
                        .filter(Datum.Keyed.class::isInstance)
                        .flatMap(part -> ((Datum.Keyed) part).origin().sharers().stream()),
                use,
                refusals);
    }

    private static void refuseSublists(Stream<Object> marks, String use, Refusals refusals) {
        marks.filter(Sublist.class::isInstance)
                .map(mark -> ((Sublist) mark).site)
                .sorted(Comparator.comparing(site -> site.place().toString()))
                .forEach(site -> refusals.add(
                        site,
                        "a sublist is " + use
                                + ", and a view is no value; write a copy, as in List.copyOf(list.subList(from, to))",
                        "subList"));
    }

    /** The value at the place; collects the cells that it is made of, and the marks of what it has borrowed. */
    private Val content(Call call, List<Object> place, Val value, List<Holding> roots, Set<Object> loans) {
        if (value instanceof Val.Either either) {
            return Conditionals.join(
                    either.condition(),
                    content(SymbolicHeap.where(call, either.condition()), place, either.then(), roots, loans),
                    content(
                            SymbolicHeap.where(call, Terms.not(either.condition())),
                            place,
                            either.otherwise(),
                            roots,
                            loans));
        }
        SymbolicHeap.roots(call, value)
                .forEach((cell, depth) -> roots.add(
                        new Holding(place, cell, depth > 0, call.path().all())));
        if (value instanceof Val.Cell cell && UserClassObjects.isOne(cell)) {
            return UserClassObjects.value(
                    call, cell, (field, held) -> content(call, inside(place, field), held, roots, loans));
        }
        if (Casts.isHelper(value.target())) {
            shared.add(new Part(place, false));
        }
        Val content = value instanceof Val.Cell cell && call.heap().get(cell) instanceof Val.Sequence
                ? new Val.Data(SymbolicHeap.keyed(call, cell).from(Datum.Origin.of(cell.type())))
                : value instanceof Val.Clash ? value : ListMeanings.asData(call, SymbolicHeap.read(call, value));
        if (content instanceof Val.Data data) {
            collect(data.datum(), new Part(place, false), true, loans);
        }
        return content;
    }

    private void collect(Datum datum, Part part, boolean canChange, Set<Object> loans) {
        if (datum instanceof Datum.Keyed keyed) {
            loans.addAll(keyed.origin().sharers());
            if (canChange && !keyed.origin().sharers().isEmpty()) {
                shared.add(part);
            }
            collect(keyed.value(), new Part(part.owner, true), canChange, loans);
        } else {
            DatumParts.parts(datum)
                    .forEach(each -> collect(each, part, canChange && datum instanceof Datum.Maybe, loans));
        }
    }

    /** Notes that a value holds what lies this deep in the cell; the result marks that value. */
    Object lend(Val.Cell cell, int depth) {
        lent.add(new Part(cell, true));
        lent.add(new Part(cell, depth > 0));
        return loan(cell, depth > 0);
    }

    /** The sharers of a sublist that the call takes of the list. */
    Set<Object> marksOfSublist(Call call, Val list) {
        Set<Object> marks = new HashSet<>(SymbolicHeap.sharers(call, list));
        marks.add(new Sublist(call.site()));
        return marks;
    }

    private static Part loan(Val.Cell cell, boolean isInner) {
        return new Part(cell.made().isRepeated() ? REPEATED : cell, isInner);
    }

    boolean isNew(Val.Cell cell) {
        return !fields.containsKey(cell) && !lent.contains(new Part(cell, true));
    }

    /** Notes a change this deep in the cell, and tells whether no value holds what changes. */
    boolean mayChange(Val.Cell cell, int depth, Site site) {
        List<Object> field = fields.get(cell);
        boolean may = !lent.contains(new Part(cell, depth > 0));
        if (may && field != null && isUpdate) {
            changed.put(new Part(field, depth > 0), site);
            for (int i = 1; i < field.size(); i++) {
                changed.put(new Part(field.subList(0, i), false), site);
            }
        }
        return may;
    }
}
