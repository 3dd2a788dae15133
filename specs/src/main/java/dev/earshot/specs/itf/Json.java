package dev.earshot.specs.itf;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** A JSON value that remembers where it was read, so that errors can say so. */
sealed interface Json {
    /** A place in a file, counted from 1. */
    record At(int line, int column) {
        /** The position of values that were not read from a file. */
        static final At NOWHERE = new At(0, 0);
    }

    /** A string. */
    record Text(String value, At at) implements Json {}

    /** A number without fraction. */
    record Int(BigInteger value, At at) implements Json {}

    /** True or false. */
    record Bool(boolean value, At at) implements Json {}

    /** Null. */
    record Null(At at) implements Json {}

    /** Values in order. */
    record Array(List<Json> items, At at) implements Json {}

    /** Values by name, in the order written. */
    record Record(Map<String, Json> members, At at) implements Json {}

    /** Where it was read. */
    At at();

    static Json text(String value) {
        return new Text(value, At.NOWHERE);
    }

    static Json number(long value) {
        return new Int(BigInteger.valueOf(value), At.NOWHERE);
    }

    static Json array(List<Json> items) {
        return new Array(List.copyOf(items), At.NOWHERE);
    }

    /** An array whose items are made when they are written, so that only one is in memory. */
    static Json lazyArray(int size, IntFunction<Json> item) {
        return new Array(
                new AbstractList<>() {
                    @Override
                    public Json get(int index) {
                        return item.apply(index);
                    }

                    @Override
                    public int size() {
                        return size;
                    }
                },
                At.NOWHERE);
    }

    static Json record(String name, Json value) {
        return new Record(Map.of(name, value), At.NOWHERE);
    }

    static Json record(Map<String, Json> members) {
        return new Record(new LinkedHashMap<>(members), At.NOWHERE);
    }

    /** What kind of value it is, for messages. */
    default String kind() {
        if (this instanceof Text text) {
            return "\"" + text.value() + "\"";
        }
        if (this instanceof Int number) {
            return number.value().toString();
        }
        if (this instanceof Bool bool) {
            return Boolean.toString(bool.value());
        }
        if (this instanceof Null) {
            return "null";
        }
        return this instanceof Array ? "an array" : "an object";
    }

    /**
     * Parses a JSON text.
     *
     * @throws MalformedFileException if it is not JSON, or has numbers with a fraction
     */
    static Json parse(String file, String text) {
        try {
            return JsonReader.read(file, () -> JsonReader.FACTORY.createParser(text), JsonReader::value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The value on one line, without blanks. */
    default String compact() {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = JsonReader.FACTORY.createGenerator(text)) {
            write(generator);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private void write(JsonGenerator generator) throws IOException {
        if (this instanceof Text text) {
            generator.writeString(text.value());
        } else if (this instanceof Int number) {
            generator.writeNumber(number.value());
        } else if (this instanceof Bool bool) {
            generator.writeBoolean(bool.value());
        } else if (this instanceof Null) {
            generator.writeNull();
        } else if (this instanceof Array array) {
            generator.writeStartArray();
            for (Json item : array.items()) {
                item.write(generator);
            }
            generator.writeEndArray();
        } else if (this instanceof Record record) {
            generator.writeStartObject();
            for (Map.Entry<String, Json> member : record.members().entrySet()) {
                generator.writeFieldName(member.getKey());
                member.getValue().write(generator);
            }
            generator.writeEndObject();
        }
    }

    /** The value over several lines: objects, and arrays of objects, down to this depth. */
    default String indented(int depth) {
        return indented(depth, "\n");
    }

    private String indented(int depth, String newline) {
        String inner = newline + "  ";
        if (depth > 0 && this instanceof Record record && !record.members().isEmpty()) {
            List<String> lines = new ArrayList<>();
            record.members()
                    .forEach(
                            (name, value) -> lines.add(text(name).compact() + ": " + value.indented(depth - 1, inner)));
            return "{" + inner + String.join("," + inner, lines) + newline + "}";
        }
        if (depth > 0 && this instanceof Array array && array.items().stream().anyMatch(Record.class::isInstance)) {
            List<String> lines = new ArrayList<>();
            array.items().forEach(item -> lines.add(item.indented(depth - 1, inner)));
            return "[" + inner + String.join("," + inner, lines) + newline + "]";
        }
        return compact();
    }
}
