package dev.earshot.specs.itf;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.StateFields;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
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
    private Encoding() {}

    /**
     * The value as an expression: integers as {@code #bigint}, processes, enum constants and text as strings, records
     * as records, options and null as {@code Some} and {@code None}, alternatives of a sealed type tagged with their
     * names.
     */
    static Json of(Object value) {
        if (value == null) {
            return none();
        }
        if (value instanceof Optional<?> option) {
            return option.map(it -> tagged("Some", of(it))).orElseGet(Encoding::none);
        }
        if (value instanceof Boolean bool) {
            return new Json.Bool(bool, Json.At.NOWHERE);
        }
        if (value instanceof Integer
                || value instanceof Long
                || value instanceof Short
                || value instanceof Byte
                || value instanceof BigInteger) {
            return Json.record("#bigint", Json.text(value.toString()));
        }
        if (value instanceof Enum<?> constant) {
            return Json.text(constant.name());
        }
        if (value instanceof String || value instanceof Character || value instanceof Pid) {
            return Json.text(value.toString());
        }
        if (value instanceof PidMap<?> map) {
            return Json.record(
                    "#map",
                    Json.array(IntStream.range(0, map.values().size())
                            .mapToObj(Pid::of)
                            .map(q -> Json.array(List.of(of(q), of(map.get(q)))))
                            .toList()));
        }
        if (value instanceof PidSet set) {
            return set(set);
        }
        return value instanceof Record record
                ? record(record)
                : Json.record("#unserializable", Json.text(StateFields.show(value)));
    }

    private static Json none() {
        return tagged("None", Json.record("#tup", Json.array(List.of())));
    }

    private static Json tagged(String tag, Json value) {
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

    private static Json record(Record record) {
        Map<String, Json> members = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            members.put(component.getName(), of(read(component, record)));
        }
        Json plain = Json.record(members);
        boolean alternative = Stream.of(record.getClass().getInterfaces()).anyMatch(Class::isSealed);
        return alternative ? tagged(record.getClass().getSimpleName(), plain) : plain;
    }

    private static Object read(RecordComponent component, Record record) {
        try {
            // not the accessor, which may be the author's
            Field field = record.getClass().getDeclaredField(component.getName());
            field.setAccessible(true);
            return field.get(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "component " + component.getName() + " of "
                            + record.getClass().getName() + " cannot be read",
                    e);
        }
    }

    /** The expression as text, the same for equal values however they were written. */
    static String canonical(Json expression) {
        return sorted(expression).compact();
    }

    /** A canonical text for people, in the style of the tables of runs. */
    static String readable(String canonical) {
        return readable(Json.parse("a value", canonical));
    }

    private static String readable(Json it) {
        if (it instanceof Json.Array array) {
            return array.items().stream().map(Encoding::readable).collect(Collectors.joining(","));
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
                        .map(pair -> readable(pair).replaceFirst(",", "="))
                        .collect(Collectors.joining(", ", "[", "]"));
            }
            return members.containsKey("#set") ? "{" + readable(content) + "}" : readable(content);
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
