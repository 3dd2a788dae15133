package dev.earshot.specs.itf;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.StateFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values of states as ITF expressions. */
final class Encoding {
    /** The member that names the class of a value. */
    static final String CLASS = "#class";

    /** The member of an immutable collection that may be asked for null. */
    static final String NULLS = "#nulls";

    /** The one value of the type UNIT, as ADR-015 writes it. */
    private static final String UNIT = "u_OF_UNIT";

    private static final Encoding PLAIN = new Encoding(false, null);
    /** As versions 1 to 3 have it, with collections and objects as text. */
    static final Encoding OPAQUE = new Encoding(true, null);

    private final boolean opaque;
    /** Null unless collections say how they are implemented. */
    private final ComparatorRegistry comparators;

    private Encoding(boolean opaque, ComparatorRegistry comparators) {
        this.opaque = opaque;
        this.comparators = comparators;
    }

    /** For values that a replay must rebuild. */
    static Encoding exact(Protocol<?> protocol) {
        return new Encoding(false, ProtocolStructure.comparators(protocol));
    }

    /** Whether versions 1 to 3 have no notation for this kind of value. */
    static boolean isNew(Object value) {
        return CompositeValues.isComposite(value)
                && !(value instanceof Record || value instanceof Optional<?> || value instanceof PidMap<?>);
    }

    /**
     * The value as an expression: integers as {@code #bigint}, processes, enum constants and text as strings, records
     * as records, options and null as {@code Some} and {@code None}, alternatives of a sealed type tagged with their
     * names.
     */
    static Json of(Object value) {
        return PLAIN.value(value);
    }

    Json value(Object value) {
        return value(value, null);
    }

    /** A value that a replay must rebuild. It names its class where the declared type does not tell it. */
    Json declared(Object value, ValueType declared) {
        if (value == null || declared == null) {
            return value(value, null);
        }
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        ValueType known = implied(declared, type);
        if (known != null) {
            return value(value, known);
        }
        Class<?> named =
                !CollectionTraits.isOne(value) ? type : value instanceof Map<?, ?> ? Map.class : Collection.class;
        return Json.record(
                new TreeMap<>(Map.of(CLASS, Json.text(named.getName()), "value", value(value, ValueType.of(named)))));
    }

    /** The type as which {@link Decoding} reads an object of the class in such a place; null if it needs the name. */
    private static ValueType implied(ValueType declared, Class<?> type) {
        if (declared.kind() != ValueKind.VARIABLE && Atom.of(declared.raw()).isPresent()) {
            return declared;
        }
        return switch (declared.kind()) {
            case VARIABLE, OTHER -> type == Integer.class ? declared : null;
            case OBJECT -> type == declared.raw() ? declared : null;
            case SEALED ->
                declared.alternatives().stream()
                        .filter(each -> each.raw() == type)
                        .findFirst()
                        .orElse(null);
            default -> declared;
        };
    }

    private List<Json> parts(Object value, ValueType type) {
        Object[] parts = CompositeValues.of(value);
        List<Json> written = new ArrayList<>();
        for (int i = 0; i < parts.length; i++) {
            written.add(declared(parts[i], type == null ? null : CompositeValues.type(type, i)));
        }
        return written;
    }

    /** @param type null unless a replay must rebuild the value */
    private Json value(Object value, ValueType type) {
        if (value == null) {
            return none();
        }
        if (opaque && isNew(value)) {
            return Json.record("#unserializable", Json.text(String.valueOf(value)));
        }
        return switch (ValueKind.of(value.getClass())) {
            case OPTIONAL, OPTIONAL_NUMBER ->
                parts(value, type).stream()
                        .map(it -> tagged("Some", it))
                        .findAny()
                        .orElseGet(Encoding::none);
            case BOOLEAN -> new Json.Bool((Boolean) value, Json.At.NOWHERE);
            case BYTE, SHORT, INT, LONG, BIG_INTEGER -> Json.record("#bigint", Json.text(value.toString()));
            case ENUM -> Json.text(((Enum<?>) value).name());
            case STRING, CHAR, PID -> Json.text(value.toString());
            case PID_MAP -> map(parts(value, type));
            case PID_SET -> set((PidSet) value);
            case RECORD, OBJECT -> record(value, parts(value, type), type != null);
            default ->
                CompositeValues.isComposite(value)
                        ? container(value, parts(value, type))
                        : Json.record(
                                "#unserializable",
                                Json.text(
                                        Atom.of(value.getClass()).isPresent()
                                                ? Atom.text(value)
                                                : StateFields.show(value)));
        };
    }

    private Json container(Object value, List<Json> parts) {
        Json plain = Json.array(parts);
        if (value instanceof Map<?, ?> map) {
            plain = Json.record(
                    "#map",
                    Json.array(IntStream.range(0, map.size())
                            .mapToObj(i -> Json.array(parts.subList(2 * i, 2 * i + 2)))
                            .toList()));
        } else if (value instanceof Set<?>) {
            plain = Json.record("#set", plain);
        }
        if (comparators == null
                || value.getClass().isArray()
                || CollectionTraits.of(value).isUsual()) {
            return plain;
        }
        Map<String, Json> members = new TreeMap<>(
                Map.of("#form", Json.text(CollectionTraits.of(value).name(comparators)), "value", plain));
        // a null among the elements shows it too
        if (CollectionTraits.isLenient(value) && !(value instanceof List<?> list && list.contains(null))) {
            members.put(NULLS, of(true));
        }
        return Json.record(members);
    }

    private static Json map(List<Json> byProcess) {
        return Json.record(
                "#map",
                Json.array(IntStream.range(0, byProcess.size())
                        .mapToObj(q -> Json.array(List.of(of(Pid.of(q)), byProcess.get(q))))
                        .toList()));
    }

    private static Json none() {
        return tagged("None", Json.text(UNIT));
    }

    /** Whether the expression is null or an empty option. Up to version 6, its unit is an empty tuple. */
    static boolean isNone(Json json) {
        if (!(json instanceof Json.Record record
                && record.members().size() == 2
                && record.members().get("tag") instanceof Json.Text tag
                && tag.value().equals("None"))) {
            return false;
        }
        Json content = record.members().get("value");
        return content instanceof Json.Text text
                ? text.value().equals(UNIT)
                : content instanceof Json.Record tuple && tuple.members().containsKey("#tup");
    }

    static Json tagged(String tag, Json value) {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("tag", Json.text(tag));
        members.put("value", value);
        return Json.record(members);
    }

    static Json set(PidSet set) {
        List<Json> members = new ArrayList<>();
        set.forEach(pid -> members.add(Json.text(pid.toString())));
        return Json.record("#set", Json.array(members));
    }

    /** The member for a field that has the name of an earlier one, as a class and its superclass may have. */
    static String namesake(String name, int index) {
        return name + "#" + index;
    }

    private Json record(Object record, List<Json> parts, boolean isExact) {
        Map<String, Json> members = new LinkedHashMap<>();
        for (int i = 0; i < parts.size(); i++) {
            String name = CompositeValues.name(record.getClass(), i);
            if (isExact && members.containsKey(name)) {
                name = namesake(name, i);
            }
            members.put(name, parts.get(i));
        }
        Json plain = Json.record(members);
        return isTagged(record.getClass()) ? tagged(record.getClass().getSimpleName(), plain) : plain;
    }

    /** Whether records of the class are tagged with its name, as the alternatives of a sealed type are. */
    static boolean isTagged(Class<?> record) {
        return record.getSuperclass().isSealed()
                || Stream.of(record.getInterfaces()).anyMatch(Class::isSealed);
    }

    /** The expression as text, the same for equal values however they were written. */
    static String canonical(Json expression) {
        return sorted(expression).compact();
    }

    /** A canonical text for people, in the style of the tables of runs. */
    static String readable(String canonical) {
        return readable(Json.parse("a value", canonical));
    }

    private static String items(Json it) {
        if (!(it instanceof Json.Array array)) {
            return readable(it);
        }
        // a stream takes ten frames for each level, and a value may be nested deeply
        List<String> texts = new ArrayList<>();
        for (Json item : array.items()) {
            texts.add(readable(item));
        }
        return String.join(",", texts);
    }

    private static String readable(Json it) {
        if (it instanceof Json.Array) {
            return "[" + items(it) + "]";
        }
        if (!(it instanceof Json.Record record)) {
            return it instanceof Json.Text text ? text.value() : it.compact();
        }
        Map<String, Json> members = record.members();
        if (members.keySet().equals(Set.of("tag", "value")) && members.get("tag") instanceof Json.Text tag) {
            String value = readable(members.get("value"));
            return switch (tag.value()) {
                case "None" -> "-";
                case "Some" -> value;
                default -> tag.value() + value;
            };
        }
        if (members.size() == 1 && members.keySet().iterator().next().startsWith("#")) {
            Json content = members.values().iterator().next();
            if (members.containsKey("#map") && content instanceof Json.Array pairs) {
                return pairs.items().stream()
                        .map(pair -> items(pair).replaceFirst(",", "="))
                        .collect(Collectors.joining(", ", "[", "]"));
            }
            return members.containsKey("#set") ? "{" + items(content) + "}" : items(content);
        }
        return members.entrySet().stream()
                .map(member -> member.getKey() + "=" + readable(member.getValue()))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static Json sorted(Json it) {
        if (isNone(it)) {
            return none();
        }
        if (it instanceof Json.Int number) {
            return Json.record("#bigint", Json.text(number.value().toString()));
        }
        if (it instanceof Json.Array array) {
            return Json.array(array.items().stream().map(Encoding::sorted).toList());
        }
        if (it instanceof Json.Record record) {
            Map<String, Json> members = new TreeMap<>();
            record.members().forEach((name, value) -> members.put(name, sorted(value)));
            if (members.get("#set") instanceof Json.Array set) {
                members.put(
                        "#set",
                        Json.array(set.items().stream()
                                .map(item -> Map.entry(item.compact(), item))
                                .sorted(Map.Entry.comparingByKey())
                                .map(Map.Entry::getValue)
                                .toList()));
            }
            return Json.record(members);
        }
        return it;
    }
}
