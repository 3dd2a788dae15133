package dev.earshot.verifier.report;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * JSON trees and their text. Jackson's own trees are not used: Maven would let this test library choose the version of
 * jackson-databind with which an application runs.
 */
final class JsonTrees {
    sealed interface JsonNode {}

    private record Literal(String text) implements JsonNode {}

    record ObjectNode(Map<String, JsonNode> members) implements JsonNode {
        ObjectNode set(String name, JsonNode value) {
            members.put(name, value);
            return this;
        }

        ObjectNode put(String name, String value) {
            return set(name, string(value));
        }

        ObjectNode put(String name, long value) {
            return set(name, number(value));
        }

        ObjectNode put(String name, boolean value) {
            return set(name, bool(value));
        }

        ObjectNode putObject(String name) {
            ObjectNode child = object();
            set(name, child);
            return child;
        }

        ArrayNode putArray(String name) {
            ArrayNode child = new ArrayNode(new ArrayList<>());
            set(name, child);
            return child;
        }

        String getText(String name) {
            return ((Text) members.get(name)).value();
        }
    }

    private record Text(String value) implements JsonNode {}

    record ArrayNode(List<JsonNode> items) implements JsonNode {
        void add(JsonNode item) {
            items.add(item);
        }

        ObjectNode addObject() {
            ObjectNode child = object();
            add(child);
            return child;
        }
    }

    static final JsonNode NULL = new Literal("null");

    private JsonTrees() {}

    static ObjectNode object() {
        return new ObjectNode(new LinkedHashMap<>());
    }

    static JsonNode string(String text) {
        return text == null ? NULL : new Text(text);
    }

    static JsonNode number(Number number) {
        return new Literal(number.toString());
    }

    static JsonNode bool(boolean value) {
        return new Literal(Boolean.toString(value));
    }

    /** One element for each value, in order. */
    static <T> ArrayNode array(Collection<T> values, Function<T, JsonNode> element) {
        return new ArrayNode(new ArrayList<>(values.stream().map(element).toList()));
    }

    /** The tree as text, indented, the same on every system, ending in a newline. */
    static String text(JsonNode tree) {
        return write(tree, "\n", " ", new StringBuilder()).append('\n').toString();
    }

    /** The tree as text without white space. */
    static String compact(JsonNode tree) {
        return write(tree, "", "", new StringBuilder()).toString();
    }

    private static StringBuilder write(JsonNode node, String line, String space, StringBuilder out) {
        String comma = "";
        if (node instanceof ObjectNode object) {
            String inner = line + space + space;
            out.append('{');
            for (var member : object.members().entrySet()) {
                quote(member.getKey(), out.append(comma).append(inner))
                        .append(':')
                        .append(space);
                write(member.getValue(), inner, space, out);
                comma = ",";
            }
            return out.append(comma.isEmpty() ? "" : line).append('}');
        }
        if (node instanceof ArrayNode array) {
            out.append('[');
            for (JsonNode item : array.items()) {
                write(item, line, space, out.append(comma).append(space));
                comma = ",";
            }
            return out.append(comma.isEmpty() ? "" : space).append(']');
        }
        return node instanceof Text text ? quote(text.value(), out) : out.append(((Literal) node).text());
    }

    private static StringBuilder quote(String text, StringBuilder out) {
        return out.append('"')
                .append(JsonStringEncoder.getInstance().quoteAsString(text))
                .append('"');
    }
}
