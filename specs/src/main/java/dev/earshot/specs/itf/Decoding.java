package dev.earshot.specs.itf;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CollectionTraits;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.Shape;
import dev.earshot.specs.lockstep.Content;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the values of state fields back from ITF expressions, given their types; the inverse of {@link Encoding}. A
 * value whose type is the algorithm's own parameter names its class, or is an integer, a truth value or a string.
 */
final class Decoding {
    private final Expect expect;
    private final int n;
    private final ClassLoader classes;

    private final ComparatorRegistry comparators;

    Decoding(Expect expect, int n, ComparatorRegistry comparators, ClassLoader classes) {
        this.classes = classes;
        this.comparators = comparators;
        this.expect = expect;
        this.n = n;
    }

    /** The value of the type that the expression denotes. */
    Object value(Json json, ValueType type) {
        if (isNone(json, type)) {
            return type.kind() == ValueKind.OPTIONAL || type.kind() == ValueKind.OPTIONAL_NUMBER
                    ? CompositeValues.make(type, new Object[0])
                    : null;
        }
        if (namesClass(json)) {
            return named((Json.Record) json, type);
        }
        Optional<Atom> atom = type.kind() == ValueKind.VARIABLE ? Optional.empty() : Atom.of(type.raw());
        if (atom.isPresent()) {
            return expect.textual(json, atom.get());
        }
        return switch (type.kind()) {
            case BOOLEAN -> expect.bool(json, "a truth value");
            case BYTE -> (byte) expect.integer(json, "a byte", Byte.MIN_VALUE, Byte.MAX_VALUE);
            case SHORT -> (short) expect.integer(json, "a short", Short.MIN_VALUE, Short.MAX_VALUE);
            case INT -> expect.integer(json, "an int", Integer.MIN_VALUE, Integer.MAX_VALUE);
            case LONG -> expect.integer(json, "a long", Long.MIN_VALUE, Long.MAX_VALUE);
            case BIG_INTEGER -> expect.bigInteger(json, "an integer");
            case FLOAT -> (float) expect.real(json);
            case DOUBLE -> expect.real(json);
            case CHAR -> character(json, type);
            case STRING -> expect.string(json, "a text");
            case PID -> expect.pid(json, n);
            case PID_SET -> expect.pidSet(json, n);
            case ENUM -> constant(json, type);
            case OPTIONAL ->
                Optional.of(Optional.ofNullable(value(tagged(json, "Some"), type.content()))
                        .orElseThrow(() -> expect.failed(json, "an option holds None, which is not a value")));
            case PID_MAP -> map(json, type.content());
            case OPTIONAL_NUMBER ->
                CompositeValues.make(type, new Object[] {value(tagged(json, "Some"), type.content())});
            case LIST, SET, MAP, COLLECTION, ARRAY -> container(json, type);
            case RECORD, OBJECT -> record(json, type);
            case SEALED -> alternative(json, type);
            case VARIABLE -> ofKind(json);
            case VOID, OTHER -> {
                if (!type.raw().isAssignableFrom(Integer.class)) {
                    throw unreadable(json, type);
                }
                yield ofKind(json);
            }
        };
    }

    static boolean namesClass(Json json) {
        return json instanceof Json.Record record && record.members().containsKey(Encoding.CLASS);
    }

    private Object named(Json.Record json, ValueType declared) {
        String name = expect.string(expect.member(json, Encoding.CLASS), "the name of a class");
        Class<?> type;
        try {
            type = Class.forName(name, false, classes);
        } catch (ClassNotFoundException | LinkageError e) {
            throw expect.failed(
                    json, "the class " + name + " of this value cannot be loaded; add it to the class path");
        }
        if (type == Object.class || Shape.kindOf(type) == Shape.Kind.FOREIGN) {
            throw unreadable(json, ValueType.of(type));
        }
        Object value = value(expect.member(json, "value"), ValueType.of(type));
        if (!declared.raw().isInstance(value)) {
            throw expect.failed(json, "a " + name + " where a " + declared.raw().getSimpleName() + " was expected");
        }
        return value;
    }

    /** Whether it says null or an empty option. An author's record may have the tag None too, but holds no unit. */
    private static boolean isNone(Json json, ValueType type) {
        if (type.raw().isPrimitive() || !isTagged(json, "None")) {
            return false;
        }
        List<ValueType> types = type.kind() == ValueKind.SEALED ? type.alternatives() : List.of(type);
        return Encoding.isNone(json) || types.stream().noneMatch(Decoding::mayHaveTagNone);
    }

    private static boolean mayHaveTagNone(ValueType type) {
        return type.kind() == ValueKind.RECORD
                && (type.raw().getSimpleName().equals("None")
                        || type.components().stream()
                                .anyMatch(each -> each.name().equals("tag")));
    }

    private static boolean isTagged(Json json, String tag) {
        return json instanceof Json.Record record
                && record.members().get("tag") instanceof Json.Text text
                && text.value().equals(tag);
    }

    private Json tagged(Json json, String tag) {
        if (!isTagged(json, tag)) {
            throw expect.failed(json, json.kind() + " where a value with the tag \"" + tag + "\" was expected");
        }
        return expect.member((Json.Record) json, "value");
    }

    private Object container(Json json, ValueType type) {
        Json form = json instanceof Json.Record record ? record.members().get("#form") : null;
        Json plain = form == null ? json : expect.member((Json.Record) json, "value");
        boolean isSet =
                type.kind() == ValueKind.SET || type.kind() == ValueKind.COLLECTION && plain instanceof Json.Record;
        List<Json> items = type.kind() == ValueKind.MAP
                ? keysAndValues(plain)
                : expect.array(isSet ? expect.member(expect.object(plain, "a set"), "#set") : plain, "the elements");
        Object[] parts = new Object[items.size()];
        Arrays.setAll(parts, i -> value(items.get(i), CompositeValues.type(type, i)));
        try {
            if (type.kind() == ValueKind.ARRAY) {
                return CompositeValues.make(type, parts);
            }
            CollectionTraits container = form == null
                    ? CollectionTraits.defaultOf(type, isSet)
                    : CollectionTraits.named(expect.string(form, "a kind of collection"), comparators);
            boolean isLenient = form != null
                    && container.form().isImmutable()
                    && ((Json.Record) json).members().containsKey(Encoding.NULLS);
            return isLenient ? type.raw().cast(container.lenient(parts)) : container.makeExactly(type, parts);
        } catch (IllegalArgumentException | ClassCastException e) {
            throw expect.failed(json, e.getMessage());
        }
    }

    private List<Json> keysAndValues(Json map) {
        List<Json> all = new ArrayList<>();
        for (Json entry : expect.array(expect.member(expect.object(map, "a map"), "#map"), "the entries")) {
            List<Json> pair = expect.array(entry, "a key with its value");
            if (pair.size() != 2) {
                throw expect.failed(entry, "an array of " + pair.size() + " where a key with its value was expected");
            }
            all.addAll(pair);
        }
        return all;
    }

    private Object map(Json json, ValueType content) {
        Map<Pid, Json> entries = expect.map(json, n);
        expect.allOf(json, entries, n);
        return PidMap.of(
                n,
                q -> Optional.ofNullable(value(entries.get(q), content))
                        .orElseThrow(() -> expect.failed(entries.get(q), "no value for " + q + " in a PidMap")));
    }

    /** The value of the first alternative that has such a one; several may have the same tag, or be enums. */
    private Object alternative(Json json, ValueType sealed) {
        MalformedFileException failure = null;
        for (ValueType alternative : sealed.alternatives()) {
            if (alternative.kind() == ValueKind.ENUM
                    ? json instanceof Json.Text
                    : isTagged(json, alternative.raw().getSimpleName())) {
                try {
                    return value(json, alternative);
                } catch (MalformedFileException e) {
                    failure = failure == null ? e : failure;
                }
            }
        }
        throw failure != null
                ? failure
                : expect.failed(json, json.kind() + " where a " + sealed.raw().getSimpleName() + " was expected");
    }

    private Object record(Json json, ValueType type) {
        String name = type.raw().getSimpleName();
        Json content = Encoding.isTagged(type.raw()) ? tagged(json, name) : json;
        Json.Record object = expect.object(content, "a " + name);
        List<ValueType.Component> components = type.components();
        Object[] parts = new Object[components.size()];
        for (int i = 0; i < parts.length; i++) {
            String field = components.get(i).name();
            Json member = object.members().getOrDefault(Encoding.namesake(field, i), expect.member(object, field));
            parts[i] = value(member, components.get(i).type());
        }
        if (type.kind() == ValueKind.OBJECT) {
            return CompositeValues.make(type, parts);
        }
        RecordReflection records = RecordReflection.of(type.raw());
        try {
            // a constructor may normalise; one that changes its own results would not give back what was written
            return records.makeExactly(records.parts(records.make(parts)), Content::differ);
        } catch (RecordReflection.Rejected e) {
            throw expect.failed(
                    content,
                    "no " + name + " can be made of this: " + (e.getCause() == null ? e.getMessage() : e.getCause()));
        }
    }

    private Object constant(Json json, ValueType type) {
        String name = expect.string(json, "a " + type.raw().getSimpleName());
        return type.constants().stream()
                .filter(constant -> constant.name().equals(name))
                .findFirst()
                .orElseThrow(() -> expect.failed(
                        json, "\"" + name + "\" is no " + type.raw().getSimpleName()));
    }

    private Object character(Json json, ValueType type) {
        String text = expect.string(json, "a character");
        if (text.length() != 1) {
            throw unreadable(json, type);
        }
        return text.charAt(0);
    }

    private MalformedFileException unreadable(Json json, ValueType type) {
        return expect.failed(
                json,
                json.kind() + " where a " + type.raw().getSimpleName()
                        + " was expected; such values cannot be read from a file");
    }

    private Object ofKind(Json json) {
        if (json instanceof Json.Bool bool) {
            return bool.value();
        }
        return json instanceof Json.Text text
                ? text.value()
                : (Object) expect.integer(json, "a value", Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
}
