package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.InputException;
import java.io.Serializable;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The fields of a request. Each accessor throws {@link InputException} for a field that is missing or malformed. */
public record RequestForm(Map<String, String> fields) implements Serializable {
    /** No fields. */
    public static final RequestForm EMPTY = new RequestForm(Map.of());

    /** Copies the map. */
    public RequestForm {
        fields = Map.copyOf(fields);
    }

    /** Reads {@code application/x-www-form-urlencoded}. */
    public static RequestForm parse(String encoded) {
        Map<String, String> fields = new HashMap<>();
        try {
            for (String pair : encoded.split("&")) {
                String[] parts = pair.split("=", 2);
                if (parts.length == 2) {
                    fields.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
                }
            }
        } catch (IllegalArgumentException e) {
            throw new InputException("the request is not URL-encoded", e);
        }
        return new RequestForm(fields);
    }

    /** A copy with one more field, or with another value of that field. */
    public RequestForm with(String name, Object value) {
        Map<String, String> more = new HashMap<>(fields);
        more.put(name, value.toString());
        return new RequestForm(more);
    }

    /** Whether the field is given. */
    public boolean has(String name) {
        return fields.containsKey(name);
    }

    /** The field as it is. */
    public String text(String name) {
        String text = fields.get(name);
        if (text == null) {
            throw new InputException("the request has no field " + name);
        }
        return text;
    }

    /** The field as a number within the bounds, which are included. */
    public int number(String name, int least, int most) {
        String text = text(name).strip();
        if (!text.matches("-?[0-9]{1,10}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw new InputException(name + " is '" + text + "'; give a whole number from " + least + " to " + most);
        }
        return Integer.parseInt(text);
    }

    /** The field as a constant, named in lower case. */
    public <E extends Enum<E>> E choice(String name, Class<E> type) {
        String text = text(name);
        return Stream.of(type.getEnumConstants())
                .filter(constant -> constant.name().toLowerCase(Locale.ROOT).equals(text))
                .findFirst()
                .orElseThrow(() -> new InputException("there is no " + name + " '" + text + "'"));
    }
}
