package dev.earshot.specs.itf;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.StateFields;
import java.util.ArrayList;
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
        if (value == null) {
            return none();
        }
        if (opaque && isNew(value)) {
            return Json.record("#unserializable", Json.text(String.valueOf(value)));
        }
        return switch (ValueKind.of(value.getClass())) {
            case OPTIONAL, OPTIONAL_NUMBER ->
                Stream.of(CompositeValues.of(value))
                        .map(it -> tagged("Some", value(it)))
                        .findAny()
                        .orElseGet(Encoding::none);
            case BOOLEAN -> new Json.Bool((Boolean) value, Json.At.NOWHERE);
            case BYTE, SHORT, INT, LONG, BIG_INTEGER -> Json.record("#bigint", Json.text(value.toString()));
            case ENUM -> Json.text(((Enum<?>) value).name());
            case STRING, CHAR, PID -> Json.text(value.toString());
            case PID_MAP -> map((PidMap<?>) value);
            case PID_SET -> set((PidSet) value);
            case RECORD, OBJECT -> record(value);
            default ->
                CompositeValues.isComposite(value)
                        ? container(value)
                        : Json.record("#unserializable", Json.text(StateFields.show(value)));
        };
    }

    private Json container(Object value) {
        List<Json> parts = Stream.of(CompositeValues.of(value)).map(this::value).toList();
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
        return Json.record(new TreeMap<>(
                Map.of("#form", Json.text(CollectionTraits.of(value).name(comparators)), "value", plain)));
    }

    private Json map(PidMap<?> map) {
        return Json.record(
                "#map",
                Json.array(IntStream.range(0, map.values().size())
                        .mapToObj(Pid::of)
                        .map(q -> Json.array(List.of(of(q), value(map.get(q)))))
                        .toList()));
    }

    private static Json none() {
        return tagged("None", Json.record("#tup", Json.array(List.of())));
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

    private Json record(Object record) {
        Object[] parts = CompositeValues.of(record);
        Map<String, Json> members = new LinkedHashMap<>();
        for (int i = 0; i < parts.length; i++) {
            members.put(CompositeValues.name(record.getClass(), i), value(parts[i]));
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
