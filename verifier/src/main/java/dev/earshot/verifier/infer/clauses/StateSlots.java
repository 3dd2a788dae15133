package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.infer.clauses.StateAccessPaths.Keys;
import dev.earshot.verifier.infer.clauses.StateAccessPaths.Part;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Tense;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The {@link Slot}s of the processes p and q. What is in a collection is read at these keys:
 *
 * <ul>
 *   <li>each constant, if there are few: in a short array, and with keys that are booleans or enums;
 *   <li>otherwise the variables of a {@link KeySpace};
 *   <li>p and q, if the keys are processes or an array has an element for each;
 *   <li>the last index of a list, and a few constant indices that code or claims use;
 *   <li>the fields of p and q, in a set or map.
 * </ul>
 */
final class StateSlots {
    /** An array up to this length is so many fields. */
    private static final int SHORT_ARRAY = 3;

    private final StateAccessPaths parts;
    private final PredicateMiner landmarks;
    private final Map<List<Object>, KeySpace> spaces = new LinkedHashMap<>();
    private final Map<Var, List<Slot>> fields = new HashMap<>();
    private final Map<Var, List<Slot>> entries = new HashMap<>();

    StateSlots(StateAccessPaths parts, PredicateMiner landmarks) {
        this.parts = parts;
        this.landmarks = landmarks;
        for (Var owner : List.of(P, Q)) {
            fields.put(owner, slots(owner, false));
        }
        for (Var owner : List.of(P, Q)) {
            entries.put(owner, slots(owner, true));
        }
    }

    /** The slots that are in no collection. */
    List<Slot> fields(Var owner) {
        return fields.getOrDefault(owner, List.of());
    }

    /** The slots in collections. */
    List<Slot> entries(Var owner) {
        return entries.getOrDefault(owner, List.of());
    }

    /** The numbers whose ties the code breaks by another slot, each with that slot: ballots of a counter and an owner. */
    List<Slot> pairs(Var owner) {
        List<Slot> all = Stream.concat(fields(owner).stream(), entries(owner).stream())
                .filter(it -> it.part().tense() == Tense.NOW && !it.isValue() && !it.isKey() && !it.isLast())
                .toList();
        List<Slot> pairs = new ArrayList<>();
        for (Slot major : all) {
            all.stream()
                    .filter(minor -> isWrittenWith(minor, major))
                    .sorted(Comparator.comparingInt(
                            minor -> landmarks.writers(minor.function()).size()))
                    .flatMap(this::asNumber)
                    .sorted(Comparator.comparing(minor -> !landmarks.kinds.isTieBreaker(minor)))
                    .filter(minor -> landmarks.kinds.breaksTies(minor, major.term()))
                    .findFirst()
                    .ifPresent(minor -> pairs.add(major.before(minor)));
        }
        return pairs;
    }

    private boolean isWrittenWith(Slot minor, Slot major) {
        return minor.keys().equals(major.keys())
                && minor.part().record().equals(major.part().record())
                && landmarks.writers(minor.function()).containsAll(landmarks.writers(major.function()));
    }

    /** Processes are compared by their numbers. */
    private Stream<Term> asNumber(Slot slot) {
        return slot.term().sort() == Sort.PID
                ? landmarks.numberings.stream().map(number -> Terms.apply(number, slot.term()))
                : Stream.of(slot.term());
    }

    List<KeySpace> spaces() {
        return List.copyOf(spaces.values());
    }

    /** That the key is the place of the process, if it is an index into an array with a place for each. */
    List<Term> owns(KeySpace space, Var process) {
        Var index = space.variables.get(0);
        boolean isPlace = index.sort() == Sort.INT
                && space.anchors().stream()
                        .anyMatch(it -> it.operands(Operator.AND).contains(Terms.lt(index, Terms.n())));
        return landmarks.numberings.stream()
                .filter(any -> isPlace)
                .map(number -> Terms.eq(index, Terms.apply(number, process)))
                .toList();
    }

    /** Whether the function may matter to an invariant, and no slot reads it. */
    boolean lacks(Function function) {
        return parts.all().stream().noneMatch(part -> part.function().equals(function) && isIrrelevant(part))
                && Stream.concat(fields(P).stream(), entries(P).stream())
                        .noneMatch(slot -> slot.function().equals(function));
    }

    /** Whether it is a constant, or is behind a flag that is never set. */
    private boolean isIrrelevant(Part part) {
        return landmarks.constants.containsKey(part.function())
                || part.guard().operands(Operator.AND).stream()
                        .flatMap(it -> parts.of(it).stream())
                        .anyMatch(flag -> landmarks.neverSet.contains(flag.function()));
    }

    private List<Slot> slots(Var owner, boolean areEntries) {
        Set<Slot> slots = new LinkedHashSet<>();
        for (Part part : parts.all()) {
            if (part.levels().isEmpty() != areEntries && !isIrrelevant(part)) {
                read(part, List.of(owner), 0, slots);
            }
        }
        return List.copyOf(slots);
    }

    /** Reads the part at each choice of keys for the levels from this one on. */
    private void read(Part part, List<Term> arguments, int level, Set<Slot> into) {
        if (level == part.levels().size()) {
            add(part, arguments, into);
            return;
        }
        for (List<Term> key : keys(part, part.levels().get(level), arguments)) {
            read(part, Stream.concat(arguments.stream(), key.stream()).toList(), level + 1, into);
        }
    }

    private void add(Part part, List<Term> arguments, Set<Slot> into) {
        Term term = part.at(arguments);
        List<Term> keys = arguments.stream()
                .skip(1)
                .filter(key -> !Rewriting.contains(key, it -> parts.lengthOf(it).isPresent()))
                .toList();
        Term exists = StateAccessPaths.innermost(part.guardAt(arguments));
        into.add(new Slot(term, part, keys, exists, landmarks.carried.contains(part.function())));
        if (part.isMembership()) {
            for (int i = arguments.size() - part.innermost().variables().size(); i < arguments.size(); i++) {
                Term key = arguments.get(i);
                if (spaces().stream().anyMatch(space -> !space.isOfProcesses() && space.isSpokenBy(key))) {
                    into.add(new Slot(key, part, keys, term, landmarks.carried.containsKey(part.function(), i)));
                }
            }
        }
    }

    /** @param outer the process, and the keys of the collections around this one */
    private List<List<Term>> keys(Part part, Keys level, List<Term> outer) {
        Sort sort = level.variables().get(0).sort();
        List<Term> single = new ArrayList<>();
        boolean isQuantified = true;
        if (level.length().isPresent()) {
            Term length = part.instance(level.length().get(), outer);
            single.addAll(indices(length));
            isQuantified = PredicateMiner.isSmall(length) && !isShort(length);
            Set<Term> constants = landmarks.indices.getOrDefault(level.collection(), Set.of());
            // a loop up to a constant reads each index, and singles none out
            if (!isQuantified || constants.size() <= SHORT_ARRAY) {
                constants.stream().limit(SHORT_ARRAY).forEach(single::add);
            }
        } else if (!level.type().isRecord()) {
            single.addAll(fieldsAsKeys(part, level));
            if (sort == Sort.PID) {
                isQuantified = !(part.isSet() && level.equals(part.innermost()));
            } else if (sort == Sort.BOOL) {
                single.addAll(List.of(Literal.FALSE, Literal.TRUE));
                isQuantified = false;
            } else if (sort instanceof Sort.Enumeration constants) {
                constants.constants().forEach(name -> single.add(Terms.constant(constants, name)));
                isQuantified = false;
            }
        }
        List<List<Term>> keys = new ArrayList<>();
        boolean isTaken = spaces().stream().anyMatch(space -> outer.stream().anyMatch(space::isSpokenBy));
        if (isQuantified && !isTaken && !level.isRaw()) {
            keys.add(quantified(part, level, outer));
        }
        single.forEach(key -> keys.add(List.of(key)));
        return keys;
    }

    static boolean readsState(Term term) {
        return Rewriting.functions(term).stream().anyMatch(it -> it.role() == Role.STATE || it.role() == Role.INITIAL);
    }

    private static boolean isShort(Term length) {
        return length instanceof Literal constant && constant.value() <= SHORT_ARRAY;
    }

    private List<Term> indices(Term length) {
        if (length instanceof Literal constant) {
            return IntStream.range(0, isShort(length) ? (int) constant.value() : 0)
                    .mapToObj(Terms::integer)
                    .toList();
        }
        if (length.equals(Terms.n())) {
            return landmarks.numberings.stream()
                    .flatMap(number -> Stream.of(Terms.apply(number, P), Terms.apply(number, Q)))
                    .toList();
        }
        return parts.lengthOf(length).isPresent() ? List.of(Terms.sub(length, Terms.integer(1))) : List.of();
    }

    /** Of the keys of a map that are processes, only p and q; they and the variable say enough. */
    private List<Term> fieldsAsKeys(Part part, Keys level) {
        Sort sort = level.variables().get(0).sort();
        List<Term> keys = new ArrayList<>();
        for (Var process : List.of(P, Q)) {
            if (part.levels().size() == 1 && (part.isSet() || sort != Sort.PID)) {
                fields(process).stream()
                        .filter(field -> field.term().sort().equals(sort) && (sort != Sort.BOOL || field.isCarried()))
                        // a Long is no key of a map from Integers
                        .filter(field -> sort != Sort.INT || boxed(field.part().type()) == boxed(level.type()))
                        .filter(field -> sort != Sort.INT || field.isCarried() == isCarried(level, 1))
                        .filter(field -> sort != Sort.INT || field.isCarried() || mayBeKey(field, level))
                        .forEach(field -> keys.add(field.term()));
            }
            if (sort == Sort.PID) {
                keys.add(process);
            }
        }
        return keys;
    }

    /** A set has few slots, so any number may be tested for membership. A map is read only at the fields that give keys. */
    private boolean mayBeKey(Slot number, Keys level) {
        return !level.isMap() || landmarks.usedAsKeys.contains(number.function());
    }

    /** Whether inputs are what the set or map has as this argument of its function. */
    private boolean isCarried(Keys level, int argument) {
        return level.has() instanceof Apply has
                && has.symbol() instanceof Function function
                && landmarks.carried.containsKey(function, argument);
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    private List<Term> quantified(Part part, Keys level, List<Term> outer) {
        boolean isProcess = !level.type().isRecord() && level.variables().get(0).sort() == Sort.PID;
        List<Object> kind = new ArrayList<>(List.of(boxed(level.type())));
        for (int i = 0; i < level.variables().size(); i++) {
            kind.add(level.variables().get(i).sort());
            kind.add(isCarried(level, outer.size() + i));
        }
        KeySpace space = spaces.computeIfAbsent(kind, any -> new KeySpace(variables("k", level)));
        List<Term> key = List.copyOf(space.variables);
        for (int i = 0; i < key.size(); i++) {
            landmarks.kinds.noteKey(space.variables.get(i), part.function(), outer.size() + i);
        }
        space.addAnchor(
                isProcess
                        ? Literal.TRUE
                        : part.instance(
                                level.has(),
                                Stream.concat(outer.stream(), key.stream()).toList()));
        return key;
    }

    static List<Var> variables(String name, Keys level) {
        return IntStream.range(0, level.variables().size())
                .mapToObj(i -> Var.fresh(
                        i == 0 ? name : name + i, level.variables().get(i).sort()))
                .toList();
    }

    /** That the set or map of a slot of p, which is a key, has some key at q. */
    static Term anyKey(Slot key) {
        return someKey(key, any -> Literal.TRUE);
    }

    /** That q has a larger key than this one. */
    static Term largerKey(Slot key) {
        return someKey(key, other -> Terms.lt(key.term(), other.apply(key.term())));
    }

    /** That q has another value than p under this key or a larger one. */
    static Term overruled(Slot key, Slot value) {
        return someKey(
                key,
                other -> Terms.and(
                        Terms.le(key.term(), other.apply(key.term())),
                        Terms.not(Terms.eq(value.term(), other.apply(value.term())))));
    }

    /** That the set of q has an element with the same number and another value. */
    static Term conflict(Slot number, Slot value) {
        return someKey(
                number,
                other -> Terms.and(
                        Terms.eq(number.term(), other.apply(number.term())),
                        Terms.not(Terms.eq(value.term(), other.apply(value.term())))));
    }

    /** That the set of q has another element than this. */
    static Term otherKey(Slot key) {
        return someKey(key, other -> Terms.not(Terms.eq(key.term(), other.apply(key.term()))));
    }

    /** @param condition is given what moves a term from the entry of p to the other entry, of q */
    private static Term someKey(Slot key, java.util.function.Function<UnaryOperator<Term>, Term> condition) {
        List<Var> others = variables("j", key.part().innermost());
        Map<Var, Term> moved = new HashMap<>(Map.of(P, Q));
        int first = key.keys().size() - others.size();
        for (int i = 0; i < others.size(); i++) {
            moved.put((Var) key.keys().get(first + i), others.get(i));
        }
        UnaryOperator<Term> other = term -> Rewriting.substitute(term, moved);
        return Terms.exists(others, Terms.and(other.apply(key.exists()), condition.apply(other)));
    }
}
