package dev.earshot.runtime.akka.cluster;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import dev.earshot.runtime.core.RefusedException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Bounds the nesting and the substitutions of HOCON, which the library follows until stack or heap are used up. */
@NullMarked
final class HoconLimits {
    /** Objects, lists and the parts of dotted keys count alike. */
    static final int MAX_DEPTH = 64;

    static final int MAX_APPENDS = 200;

    /** The characters of one top-level key with its substitutions resolved. */
    static final int MAX_EXPANSION = 16 << 20;

    /** The group is the first key of the path. */
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??\"?([^.}\"$]*+)");

    private final Map<String, Double> expansions = new HashMap<>();
    private final Deque<String> expanding = new ArrayDeque<>();
    private int appends;

    /** Checks the text of a file before it is parsed. */
    void checkText(Path file, String text) {
        Deque<Integer> outer = new ArrayDeque<>();
        int base = 0;
        int dots = 0;
        for (int i = 0; i < text.length(); i = next(text, i)) {
            switch (text.charAt(i)) {
                case '{', '[' -> {
                    outer.push(base);
                    base += dots + 1;
                    dots = 0;
                }
                case '}', ']' -> {
                    base = outer.isEmpty() ? 0 : outer.pop();
                    dots = 0;
                }
                case '.' -> dots++;
                case ',', '\n' -> dots = 0;
                case '+' -> appends += text.startsWith("+=", i) ? 1 : 0;
                default -> {}
            }
            if (base + dots > MAX_DEPTH) {
                throw refused(file, text, i, "it is nested more than " + MAX_DEPTH + " deep, which is the limit");
            } else if (appends > MAX_APPENDS) {
                throw refused(file, text, i, "it has += more than " + MAX_APPENDS + " times, which is the limit");
            }
        }
    }

    /** The index after the character, string or comment that starts here. */
    private static int next(String text, int start) {
        if (text.startsWith("#", start) || text.startsWith("//", start)) {
            int end = text.indexOf('\n', start);
            return end < 0 ? text.length() : end;
        }
        int i = start + 1;
        if (text.startsWith("\"\"\"", start)) {
            int end = text.indexOf("\"\"\"", start + 3);
            i = end < 0 ? text.length() : end;
            while (text.startsWith("\"", i)) {
                i++;
            }
        } else if (text.charAt(start) == '"') {
            while (i < text.length() && text.charAt(i) != '"') {
                i += text.charAt(i) == '\\' ? 2 : 1;
            }
            i++;
        }
        return i;
    }

    private static RefusedException refused(Path file, String text, int index, String why) {
        long line = 1 + text.chars().limit(index).filter(c -> c == '\n').count();
        return new RefusedException(file + ": " + line + ": " + why);
    }

    /** Checks what was parsed before its substitutions are resolved. */
    void checkExpansion(Path file, ConfigObject root) {
        for (String key : root.keySet()) {
            if (expansion(root, key) > MAX_EXPANSION) {
                throw new RefusedException(file + ": the substitutions in " + key + " may expand to more than "
                        + (MAX_EXPANSION >> 20) + " MiB, which is the limit; write the values out");
            }
        }
    }

    /**
     * An upper estimate. A reference to another top-level key adds all of that key. A reference back to a key that is
     * being expanded may double it, unless it stands for {@code +=}.
     */
    private double expansion(ConfigObject root, String key) {
        Double known = expansions.get(key);
        ConfigValue value = root.get(key);
        if (known != null || value == null) {
            return known == null ? 0 : known;
        }
        String text = value.render(ConfigRenderOptions.concise());
        double size = text.length();
        int doublings = -appends;
        expanding.push(key);
        for (Matcher reference = SUBSTITUTION.matcher(text); reference.find(); ) {
            String target = reference.group(1);
            if (expanding.contains(target)) {
                doublings++;
            } else {
                size += expansion(root, target);
            }
        }
        expanding.pop();
        size = Math.scalb(size, Math.max(0, doublings));
        expansions.put(key, size);
        return size;
    }
}
