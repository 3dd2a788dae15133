package dev.earshot.cli.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How answers are written. */
public enum AnswerFormat {
    /** For a person; the last line is {@code RESULT key=value …}. */
    TEXT {
        @Override
        public String write(String command, Answer answer) {
            StringBuilder text = new StringBuilder(answer.text());
            if (answer.data().get(CLASSES) instanceof String hash) {
                text.append("  ")
                        .append(
                                answer.data().get(ORIGIN) instanceof String origin
                                        ? classes(hash, origin)
                                        : classes(hash))
                        .append('\n');
            }
            text.append("RESULT");
            answer.summary()
                    .forEach((key, value) ->
                            text.append(' ').append(key).append('=').append(value));
            return text.append('\n').toString();
        }
    },
    /**
     * One JSON object: {@code earshot} (the version of this format), {@code command}, {@code exit} (the exit code),
     * {@code result} (the figures of the text's last line), and under the command's name what it found.
     */
    JSON {
        @Override
        public String write(String command, Answer answer) {
            Map<String, Object> whole = new LinkedHashMap<>();
            whole.put("earshot", JSON_VERSION);
            whole.put("command", command);
            whole.put("exit", answer.exit().code());
            whole.put("result", answer.summary());
            whole.put(command, answer.data());
            return document(whole);
        }
    };

    /** The key for the hash of the class files, which has 64 hexadecimal digits. */
    public static final String CLASSES = "classes";

    /** The key for where the class came from: the catalogue, or a folder or jar. */
    public static final String ORIGIN = "origin";

    private static final int SHOWN = 12;

    /** The version of the JSON format; it changes when a field changes its meaning or is removed. */
    public static final int JSON_VERSION = 1;

    /** The hash of the class files, short enough for people to compare, as in {@code classes 7da0b55c2f81}. */
    public static String classes(String hash) {
        return CLASSES + " " + hash.substring(0, SHOWN);
    }

    /** The same with their origin, as in {@code classes 7da0b55c2f81 from the catalogue}. */
    public static String classes(String hash, String origin) {
        return classes(hash) + " from " + origin;
    }

    /** The whole text of an answer, ending in a newline. */
    public abstract String write(String command, Answer answer);

    /** A JSON file with this object of objects, lists and plain values, ending in a newline. */
    public static String document(Map<String, ?> object) {
        StringWriter text = new StringWriter();
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.setPrettyPrinter(
                    new DefaultPrettyPrinter().withObjectIndenter(lines).withArrayIndenter(lines));
            put(json, object);
        } catch (IOException e) {
            throw new UncheckedIOException("a string was not written to", e);
        }
        return text.append('\n').toString();
    }

    /** A JSON object on one line, ending in a newline. */
    public static String line(Map<String, ?> object) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            put(json, object);
        } catch (IOException e) {
            throw new UncheckedIOException("a string was not written to", e);
        }
        return text.append('\n').toString();
    }

    private static void put(JsonGenerator json, Object value) throws IOException {
        if (value instanceof Map<?, ?> fields) {
            json.writeStartObject();
            for (Map.Entry<?, ?> field : fields.entrySet()) {
                json.writeFieldName((String) field.getKey());
                put(json, field.getValue());
            }
            json.writeEndObject();
        } else if (value instanceof List<?> elements) {
            json.writeStartArray();
            for (Object element : elements) {
                put(json, element);
            }
            json.writeEndArray();
        } else if (value == null || value instanceof Number || value instanceof Boolean || value instanceof String) {
            json.writeObject(value);
        } else {
            throw new AssertionError("no JSON for " + value.getClass().getName() + " " + value);
        }
    }
}
