package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.engine.plumbing.XmlText;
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
        return XmlText.content(ValueFormatter.printable(text));
    }

    /** Any text as the value of an attribute in double quotes. */
    static String attribute(String text) {
        return XmlText.attribute(ValueFormatter.printable(text));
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
