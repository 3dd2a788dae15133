package dev.earshot.specs.diagram;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Escapes and loads the text that goes into SVG and HTML. */
final class XmlEscaper {
    private XmlEscaper() {}

    /** Any text as the content of an element. */
    static String escaped(String text) {
        return ValueFormatter.printable(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }

    /** Any text as the value of an attribute in double quotes. */
    static String attribute(String text) {
        return escaped(text).replace("\"", "&quot;");
    }

    /** A style sheet or script of this package, with the same bytes however it was checked out. */
    static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(XmlEscaper.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
