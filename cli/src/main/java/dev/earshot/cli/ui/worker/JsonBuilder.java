package dev.earshot.cli.ui.worker;

import dev.earshot.cli.report.AnswerFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the objects that the page reads. */
public final class JsonBuilder {
    private final Map<String, Object> members = new LinkedHashMap<>();

    /** An object with one member. */
    public static JsonBuilder of(String name, @Nullable Object value) {
        return new JsonBuilder().and(name, value);
    }

    /** Adds a member, unless the value is null. */
    public JsonBuilder and(String name, @Nullable Object value) {
        if (value != null) {
            members.put(name, plain(value));
        }
        return this;
    }

    private static Object plain(Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(JsonBuilder::plain).toList();
        }
        return value instanceof JsonBuilder object ? object.members : value;
    }

    @Override
    public String toString() {
        return AnswerFormat.line(members).strip();
    }

    /** The text with one more member, whose value is JSON already; the object has others. */
    public String andText(String name, String json) {
        String text = toString();
        return text.substring(0, text.length() - 1) + ",\"" + name + "\":" + json + "}";
    }
}
