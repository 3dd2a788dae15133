package dev.earshot.specs.engine.plumbing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the reports and the workbench share of their looks: code wraps, tables fit, and diagrams stay legible. */
public final class PageStyle {
    /** The rules for {@code pre}, for a {@link PageTable} and for a {@link #drawing}. */
    public static final String CSS = read(PageStyle.class.getResourceAsStream("blocks.css"));

    /** The scale at which the text of a diagram is still legible. */
    private static final double SMALLEST = 0.8;

    private PageStyle() {}

    /**
     * A box for diagrams, which shrink while they are legible. With less room they scroll, and the box says so.
     *
     * @param width that of the diagrams, in pixels
     * @param element the HTML of one element that holds them
     */
    public static String drawing(int width, String element) {
        return "<div class=\"drawing\" style=\"--needs:" + Math.round(SMALLEST * width) + "px\">" + element
                + "</div>\n";
    }

    /** Reads and closes a style sheet or script, which has the same text however it was checked out. */
    public static String read(@Nullable InputStream resource) {
        try (InputStream in = Objects.requireNonNull(resource, "a resource is missing")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
