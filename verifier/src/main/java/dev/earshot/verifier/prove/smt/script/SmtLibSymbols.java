package dev.earshot.verifier.prove.smt.script;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Makes distinct symbols from any names. Each has a prefix, so none is a reserved word or belongs to a theory of any
 * solver, and each is ASCII.
 */
final class SmtLibSymbols {
    private static final Pattern SIMPLE = Pattern.compile("[A-Za-z0-9_.!?$%-]+");

    private final String prefix;
    private final Set<String> taken = new HashSet<>();

    /** @param prefix a letter and an underscore; no other symbols of a script start with it */
    SmtLibSymbols(String prefix) {
        this.prefix = prefix;
    }

    /** A symbol that was not given before: {@code f_echo} for echo, {@code |f_x'|} for x', {@code f_%E4} for ä. */
    String fresh(String name) {
        StringBuilder escaped = new StringBuilder(prefix);
        name.codePoints().forEach(c -> {
            if (c > ' ' && c <= '~' && "|\\\";()".indexOf(c) < 0) {
                escaped.append((char) c);
            } else {
                escaped.append(String.format(Locale.ROOT, "%%%02X", c));
            }
        });
        String symbol = escaped.toString();
        for (int i = 2; !taken.add(symbol); i++) {
            symbol = escaped + "_" + i;
        }
        return SIMPLE.matcher(symbol).matches() ? symbol : "|" + symbol + "|";
    }
}
