package dev.earshot.verifier.infer.lemmas;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The parentheses and names of one line. Each method throws {@link IllegalArgumentException} at an unexpected token. */
final class LemmaTokenizer {
    private static final Pattern TOKEN = Pattern.compile("[()]|\"[^\"]*+\"|[^\\s()]++");

    private final ArrayDeque<String> left = new ArrayDeque<>();

    LemmaTokenizer(String line) {
        TOKEN.matcher(line)
                .results()
                .map(MatchResult::group)
                .takeWhile(it -> !it.startsWith(";"))
                .forEach(left::add);
    }

    /** The token for a name of any characters. */
    static String quoted(String name) {
        return '"'
                + name.replace("%", "%25")
                        .replace("\"", "%22")
                        .replace("\n", "%0A")
                        .replace("\r", "%0D")
                + '"';
    }

    boolean isEmpty() {
        return left.isEmpty();
    }

    String next() {
        require(!left.isEmpty(), "the line ends too early");
        return left.remove();
    }

    /** Takes the next token if it is this one. */
    boolean skip(String token) {
        return token.equals(left.peek()) && left.remove(token);
    }

    void expect(String token) {
        require(skip(token), "expected " + token);
    }

    /** The items up to a closing parenthesis, which is taken too. */
    <T> List<T> untilClosed(Supplier<T> item) {
        List<T> items = new ArrayList<>();
        while (!skip(")")) {
            items.add(item.get());
        }
        return items;
    }

    /** The one of the known things that the next token names. */
    <T> T oneOf(String what, Collection<T> known, Function<T, String> token) {
        String name = next();
        return known.stream()
                .filter(it -> token.apply(it).equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no " + what + " " + name));
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
