package dev.earshot.experiments.plot;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates the room that the texts of a plot take. SVG wraps no text and the viewer picks the font, so widths are
 * those of a wide font.
 */
@NullMarked
final class TextWidths {
    /** The size of ordinary text, in pixels. */
    static final double SIZE = 12;

    /** The distance between lines of it. */
    static final double LINE = 15;

    /** How much wider bold text is. */
    static final double BOLD = 1.18;

    private TextWidths() {}

    /** The width in pixels, at a font size in pixels. */
    static double width(String text, double size) {
        return size * text.codePoints().mapToDouble(TextWidths::em).sum();
    }

    private static double em(int c) {
        if (" .,:;'|ijl".indexOf(c) >= 0) {
            return 0.34;
        } else if ("!()[]-/Ifrt".indexOf(c) >= 0) {
            return 0.42;
        } else if ("mwMW%@".indexOf(c) >= 0) {
            return 1;
        } else if (c > 0xFF) {
            return 1.25;
        }
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ? 0.64 : 0.84;
    }

    /** The text in lines of at most this width, broken at blanks, and within a word that is wider than a line. */
    static List<String> wrap(String text, double size, double width) {
        List<String> lines = new ArrayList<>();
        String rest = text.strip();
        while (!rest.isEmpty()) {
            int end = fitting(rest, size, width);
            int blank = rest.lastIndexOf(' ', end);
            end = end < rest.length() && blank > 0 ? blank : end;
            lines.add(rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
        }
        return lines;
    }

    /** The length of the longest start that fits; one letter at least. */
    private static int fitting(String text, double size, double width) {
        int end = 0;
        double used = 0;
        while (end < text.length()) {
            int c = text.codePointAt(end);
            used += size * em(c);
            if (used > width && end > 0) {
                break;
            }
            end += Character.charCount(c);
        }
        return end;
    }
}
