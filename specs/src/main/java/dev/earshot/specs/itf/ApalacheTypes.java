package dev.earshot.specs.itf;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.CompositeValues;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The types of the variables of a trace, in the type language of Apalache (its ADR-002).
 *
 * <p>They follow the declared types. The values settle what a declaration leaves open: what a type variable stands for,
 * where null occurs, and how far a recursive type is unrolled. Apalache has no untagged unions, so a value that shares
 * its place with null, and an enum constant that shares it with records, need a tag to have a type.
 */
@NullMarked
final class ApalacheTypes {
    private static final String NON_NULL = "non_null";
    private static final String CONSTANT = "enum_constant";
    private static final String NONE = "None(UNIT)";

    /**
     * The type of a state field.
     *
     * @param tagging makes the value to be written from what {@link Encoding} gives
     */
    record Field(String type, boolean needsTags, UnaryOperator<Json> tagging) {}

    private record Type(String text, UnaryOperator<Json> tagging) {
        Type(String text) {
            this(text, UnaryOperator.identity());
        }
    }

    /** The classes of the values that were seen for each type variable. */
    private final Map<TypeVariable<?>, List<ValueType>> seen = new HashMap<>();

    private final boolean tagged;

    /** How many places were found whose values need tags. */
    private int unions;

    /**
     * For a run with these inputs, which show what the type variables of the algorithm stand for.
     *
     * @param tagged whether values get the tags that they need; if not, a type leaves out a null among other values
     */
    ApalacheTypes(ValueType input, List<Object> inputs, boolean tagged) {
        this.tagged = tagged;
        of(input, inputs);
    }

    /** The type of a state field with this declared type and these values. */
    Field field(ValueType declared, List<? extends @Nullable Object> values) {
        int before = unions;
        Type type = of(declared, values);
        return new Field(type.text, unions > before, tagged ? type.tagging : UnaryOperator.identity());
    }

    /** The type of a place with this declared type and these values. */
    private Type of(ValueType declared, List<? extends @Nullable Object> values) {
        List<Object> present =
                values.stream().filter(Objects::nonNull).map(Object.class::cast).toList();
        Type type = nonNull(declared, present);
        if (present.size() == values.size()
                || declared.kind() == ValueKind.OPTIONAL
                || declared.kind() == ValueKind.OPTIONAL_NUMBER) {
            return type;
        }
        if (!present.isEmpty()) {
            unions++;
            if (!tagged) {
                return type;
            }
        }
        Json none = Encoding.of(Optional.empty());
        return new Type(
                NONE + " | " + NON_NULL + "(" + type.text + ")",
                json -> json.equals(none) ? json : Encoding.tagged(NON_NULL, type.tagging.apply(json)));
    }

    private Type nonNull(ValueType type, List<Object> values) {
        return switch (type.kind()) {
            case BOOLEAN -> new Type("Bool");
            case BYTE, SHORT, INT, LONG, BIG_INTEGER -> new Type("Int");
            case FLOAT, DOUBLE -> new Type("Real");
            case CHAR, STRING, PID, ENUM -> new Type("Str");
            case PID_SET -> new Type("Set(Str)");
            case VOID -> new Type("UNIT");
            case OPTIONAL, OPTIONAL_NUMBER ->
                option(of(type.content(), parts(values, it -> Arrays.stream(CompositeValues.of(it)))));
            case PID_MAP ->
                map(new Type("Str"), of(type.content(), parts(values, it -> ((PidMap<?>) it).values().stream())));
            case LIST, SET, MAP, COLLECTION, ARRAY -> container(type, values);
            case RECORD, OBJECT -> union(List.of(type), values);
            case SEALED -> union(type.alternatives(), values);
            case VARIABLE -> union(classes(type.variable(), values), values);
            case OTHER -> union(classes(values), values);
        };
    }

    private static List<Object> parts(List<Object> values, Function<Object, Stream<?>> of) {
        return values.stream().<Object>flatMap(of).toList();
    }

    /** Without any value, a type variable stands for integers, as on the command line. */
    private List<ValueType> classes(TypeVariable<?> variable, List<Object> values) {
        if (values.isEmpty()) {
            return seen.getOrDefault(variable, List.of(ValueType.of(Integer.class)));
        }
        List<ValueType> classes = classes(values);
        if (!(variable.getGenericDeclaration() instanceof Class<?> owner
                && !RoundProcess.class.isAssignableFrom(owner))) {
            seen.putIfAbsent(variable, classes);
        }
        return classes;
    }

    private static List<ValueType> classes(List<Object> values) {
        return values.stream()
                .<Class<?>>map(it -> !CollectionTraits.isOne(it)
                        ? it.getClass()
                        : it instanceof Map<?, ?> ? Map.class : Collection.class)
                .distinct()
                .map(ValueType::of)
                .toList();
    }

    private static Type option(Type content) {
        return new Type(
                NONE + " | Some(" + content.text + ")",
                json -> tag(json).equals("Some")
                        ? Encoding.tagged("Some", content.tagging.apply(member(json, "value")))
                        : json);
    }

    private Type container(ValueType type, List<Object> values) {
        if (!values.stream().allMatch(CompositeValues::isComposite)) {
            return new Type("OPAQUE");
        }
        if (type.kind() == ValueKind.MAP) {
            return map(
                    of(type.content(), parts(values, it -> ((Map<?, ?>) it).keySet().stream())),
                    of(type.arguments().get(1), parts(values, it -> ((Map<?, ?>) it).values().stream())));
        }
        Type element = of(type.content(), parts(values, it -> Arrays.stream(CompositeValues.of(it))));
        UnaryOperator<Json> each = json -> Json.array(
                ((Json.Array) json).items().stream().map(element.tagging).toList());
        boolean isSet = type.kind() == ValueKind.SET || values.stream().anyMatch(Set.class::isInstance);
        return new Type(
                (isSet ? "Set(" : "Seq(") + element.text + ")",
                json -> json instanceof Json.Array
                        ? each.apply(json)
                        : Json.record("#set", each.apply(member(json, "#set"))));
    }

    private static Type map(Type key, Type content) {
        return new Type((key.text.contains(" ") ? "(" + key.text + ")" : key.text) + " -> " + content.text, json -> {
            List<Json> pairs = new ArrayList<>();
            for (Json item : ((Json.Array) member(json, "#map")).items()) {
                List<Json> pair = ((Json.Array) item).items();
                pairs.add(Json.array(List.of(key.tagging.apply(pair.get(0)), content.tagging.apply(pair.get(1)))));
            }
            return Json.record("#map", Json.array(pairs));
        });
    }

    private Type union(List<ValueType> alternatives, List<Object> values) {
        Map<String, Type> options = new LinkedHashMap<>();
        for (ValueType alternative : alternatives) {
            if ((alternative.kind() == ValueKind.RECORD || alternative.kind() == ValueKind.OBJECT)
                    && Encoding.isTagged(alternative.raw())) {
                options.putIfAbsent(alternative.raw().getSimpleName(), record(alternative, values));
            }
        }
        if (options.isEmpty()) {
            return alternatives.isEmpty() ? new Type("UNIT") : untagged(alternatives.get(0), values);
        }
        if (alternatives.stream().anyMatch(alternative -> alternative.kind() == ValueKind.ENUM)) {
            options.put(CONSTANT, new Type("Str"));
            unions += values.stream().anyMatch(Enum.class::isInstance) ? 1 : 0;
        }
        StringJoiner text = new StringJoiner(" | ");
        options.forEach((tag, option) -> text.add(tag + "(" + option.text + ")"));
        return new Type(text.toString(), json -> {
            Type option = options.get(tag(json));
            if (option == null) {
                return json instanceof Json.Text ? Encoding.tagged(CONSTANT, json) : json;
            }
            return Encoding.tagged(tag(json), option.tagging.apply(member(json, "value")));
        });
    }

    private Type untagged(ValueType type, List<Object> values) {
        return switch (type.kind()) {
            case RECORD, OBJECT -> record(type, values);
            // these are written as #unserializable
            case SEALED, OTHER -> new Type("OPAQUE");
            default ->
                nonNull(type, values.stream().filter(type.raw()::isInstance).toList());
        };
    }

    private Type record(ValueType type, List<Object> values) {
        List<Object> own = values.stream().filter(type.raw()::isInstance).toList();
        if (own.isEmpty() && TypePath.of(type).recursion().isPresent()) {
            return new Type("UNIT");
        }

        Map<String, Type> components = new LinkedHashMap<>();
        StringJoiner text = new StringJoiner(", ", "{ ", " }").setEmptyValue("{ }");
        for (int i = 0; i < type.components().size(); i++) {
            List<@Nullable Object> parts = new ArrayList<>();
            for (Object value : own) {
                parts.add(
                        value instanceof Record
                                ? RecordReflection.of(type.raw()).get(value, i)
                                : ObjectReflection.of(type.raw()).parts(value)[i]);
            }
            Type component = of(type.components().get(i).type(), parts);
            components.put(CompositeValues.name(type.raw(), i), component);
            text.add(CompositeValues.name(type.raw(), i) + ": " + component.text);
        }
        return new Type(text.toString(), json -> {
            if (!(json instanceof Json.Record given && given.members().keySet().equals(components.keySet()))) {
                return json;
            }
            Map<String, Json> members = new LinkedHashMap<>();
            components.forEach((name, component) -> members.put(name, component.tagging.apply(member(json, name))));
            return Json.record(members);
        });
    }

    /** The expression as {@link Encoding} gives it: without the tags that only its type needs. */
    static Json withoutTags(Json json) {
        if (json instanceof Json.Array array) {
            return new Json.Array(
                    array.items().stream().map(ApalacheTypes::withoutTags).toList(), array.at());
        } else if (tag(json).equals(NON_NULL) || tag(json).equals(CONSTANT)) {
            return withoutTags(member(json, "value"));
        } else if (json instanceof Json.Record record) {
            Map<String, Json> members = new LinkedHashMap<>(record.members());
            members.replaceAll((name, value) -> withoutTags(value));
            return new Json.Record(members, record.at());
        }
        return json;
    }

    /** The tag of a variant; empty for any other expression. */
    private static String tag(Json json) {
        return json instanceof Json.Record record
                        && record.members().get("tag") instanceof Json.Text tag
                        && record.members().keySet().equals(Set.of("tag", "value"))
                ? tag.value()
                : "";
    }

    private static Json member(Json record, String name) {
        return Objects.requireNonNull(((Json.Record) record).members().get(name));
    }
}
