package dev.earshot.specs.engine.plumbing;

/** Escapes any text for XML, SVG and HTML. A character that they forbid is shown by its number. */
public final class XmlText {
    private XmlText() {}

    /** The text as the content of an element. */
    public static String content(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '"' -> out.append("&quot;");
                default -> {
                    if (isAllowed(c)) {
                        out.appendCodePoint(c);
                    } else {
                        out.append("\\u%04x".formatted(c));
                    }
                }
            }
        });
        return out.toString();
    }

    /** The text as the value of an attribute in double quotes, where a parser would turn white space into blanks. */
    public static String attribute(String text) {
        return content(text).replace("\n", "&#10;").replace("\t", "&#9;");
    }

    /** The Char of XML 1.0, less the control characters that HTML forbids besides. */
    private static boolean isAllowed(int c) {
        return c == '\n'
                || c == '\t'
                || (c >= 0x20 && c < 0x7f)
                || (c >= 0xa0 && c <= 0xd7ff)
                || (c >= 0xe000 && (c & 0xfffe) != 0xfffe);
    }
}
