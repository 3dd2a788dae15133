package dev.earshot.specs.itf;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.CharConversionException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads {@link Json} within limits. One long array can be skipped, or read an item at a time. */
@NullMarked
final class JsonReader {
    static final int MAX_DEPTH = 600;
    static final int MAX_STRING = 20_000_000;

    /** The values that are in memory together: those of one item of the long array, or all outside it. */
    static final int MAX_VALUES = 5_000_000;

    static final JsonFactory FACTORY = factory();

    private static final int MAX_SHARED = 1 << 16;

    /** What to make of a text, whose first token has been read. */
    interface Reading<T> {
        T read(JsonReader reader) throws IOException;
    }

    private final String file;
    private final JsonParser parser;

    /** Most strings are the names of processes, each of which is kept once. */
    private final Map<String, String> shared = new HashMap<>();

    private int values;
    private int depth;

    private JsonReader(String file, JsonParser parser) {
        this.file = file;
        this.parser = parser;
    }

    /** An application chooses the version of Jackson, and one before 2.15 has no limits of its own. */
    private static JsonFactory factory() {
        var builder = JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
        try {
            return builder.streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxStringLength(MAX_STRING)
                            .build())
                    .build();
        } catch (NoClassDefFoundError older) {
            return builder.build();
        }
    }

    /**
     * Reads a text with one value.
     *
     * @throws MalformedFileException if it is not JSON, has numbers with a fraction, or is past a limit
     */
    static <T> T read(String file, TraceInputSource text, Reading<T> reading) throws IOException {
        try (JsonParser parser = text.open()) {
            JsonReader reader = new JsonReader(file, parser);
            try {
                if (parser.nextToken() == null) {
                    throw new MalformedFileException(
                            file, new Json.At(1, 1), "the file is empty; expected a JSON object");
                }
                T value = reading.read(reader);
                if (parser.nextToken() != null) {
                    throw reader.failed("more text after the end of the JSON object");
                }
                return value;
            } catch (JsonProcessingException e) {
                // by name, since older versions lack the class
                if (!e.getClass().getSimpleName().equals("StreamConstraintsException")) {
                    throw e;
                }
                throw reader.failed(
                        "past a limit of traces: " + e.getOriginalMessage().replaceFirst(", from `.*`", ""));
            }
        } catch (CharConversionException e) {
            throw new MalformedFileException(file, new Json.At(1, 1), "the file is not text in UTF-8");
        } catch (JsonEOFException e) {
            throw new MalformedFileException(
                    file, at(e.getLocation()), "the file ends in the middle of a value; it was cut off");
        } catch (JsonProcessingException e) {
            String problem = e.getOriginalMessage().lines().findFirst().orElse("");
            throw new MalformedFileException(file, at(e.getLocation()), "not JSON: " + problem);
        }
    }

    private static Json.At at(@Nullable JsonLocation location) {
        return location == null ? new Json.At(1, 1) : new Json.At(location.getLineNr(), location.getColumnNr());
    }

    @SuppressWarnings("deprecation") // Jackson has the replacement only since 2.13
    private Json.At at() {
        return at(parser.getTokenLocation());
    }

    private MalformedFileException failed(String problem) {
        return new MalformedFileException(file, at(), problem);
    }

    /** The value; if it is an object with an array of this name, that array is left empty. */
    Json without(String array) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            return value();
        }
        Json.Record record = new Json.Record(new LinkedHashMap<>(), at());
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(array)) {
                record.members().put(name, new Json.Array(List.of(), at()));
                parser.skipChildren();
            } else {
                record.members().put(name, value());
            }
        }
        return record;
    }

    /** Hands over the items that {@link #without} leaves out, and gives their number. */
    int each(String array, Consumer<Json> items) throws IOException {
        int count = 0;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(array)) {
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    values = 0;
                    items.accept(value());
                    count++;
                }
            } else {
                parser.skipChildren();
            }
        }
        return count;
    }

    /** The whole value. */
    Json value() throws IOException {
        if (++values > MAX_VALUES) {
            throw failed("more than " + MAX_VALUES + " values in one state or outside the states, which is the limit");
        }
        Json.At at = at();
        if (depth++ > MAX_DEPTH) {
            throw failed("past a limit of traces: more than " + MAX_DEPTH + " levels of nesting");
        }
        Json value = switch (parser.currentToken()) {
            case VALUE_STRING -> new Json.Text(share(parser.getText()), at);
            case VALUE_NUMBER_INT ->
                new Json.Int(
                        parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                                ? parser.getBigIntegerValue()
                                : BigInteger.valueOf(parser.getLongValue()),
                        at);
            case VALUE_TRUE -> new Json.Bool(true, at);
            case VALUE_FALSE -> new Json.Bool(false, at);
            case VALUE_NULL -> new Json.Null(at);
            case START_ARRAY -> new Json.Array(items(), at);
            case START_OBJECT -> new Json.Record(members(), at);
            default -> throw failed("the number " + parser.getText() + " has a fraction; expected an integer");
        };
        depth--;
        return value;
    }

    private String share(String text) {
        return shared.size() < MAX_SHARED
                ? shared.computeIfAbsent(text, same -> same)
                : shared.getOrDefault(text, text);
    }

    private List<Json> items() throws IOException {
        List<Json> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(value());
        }
        return List.copyOf(items);
    }

    private Map<String, Json> members() throws IOException {
        Map<String, Json> members = new LinkedHashMap<>(2);
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            members.put(name, value());
        }
        return members;
    }
}
