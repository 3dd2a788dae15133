package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.engine.plumbing.PageStyle;
import dev.earshot.specs.engine.plumbing.XmlText;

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

    /** A style sheet or script of this package. */
    static String resource(String name) {
        return PageStyle.read(XmlEscaper.class.getResourceAsStream(name));
    }
}
