package dev.earshot.runtime.identity;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.specs.RoundProcess.Revision;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The identity of wire 1 and journal 1, as in {@code 'votes' (n=3, LastVoting<String>, fingerprint 0123456789abcdef)}.
 * The fingerprints are hashes of class files. Members and clients that speak only wire 1 compare the whole text. So the
 * catalogue keeps the fingerprints of that release, although its claims and line numbers may change.
 */
final class LegacyIdentityText {
    private static final Pattern FORM = Pattern.compile("'(?<group>.*)' \\(n=(?<n>\\d+)(, groups=(?<groups>\\d+))?, "
            + "(?<algorithm>[^<, ]*)(<(?<values>[^ >]*)( (?<valueClasses>\\p{XDigit}{16}))?>)?"
            + "( \\{(?<parameters>[^}]*)})?, fingerprint (?<classes>\\p{XDigit}{16})\\)");

    private static final Properties RELEASED = released();

    private LegacyIdentityText() {}

    private static Properties released() {
        Properties table = new Properties();
        try (InputStream in = LegacyIdentityText.class.getResourceAsStream("catalogue-fingerprints.properties")) {
            table.load(Objects.requireNonNull(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table;
    }

    /** The entries for these class files, with the text that wire 1 expects. */
    static Map<String, String> entriesOf(String group, int n, int groups, Protocol<?> protocol, Class<?> values) {
        Map<String, String> entries = entries(text(group, n, groups, protocol, values, fingerprint(protocol.type())));
        entries.put(IdentityKeys.TEXT, of(group, n, groups, protocol, values));
        return entries;
    }

    static String of(String group, int n, int groups, Protocol<?> protocol, Class<?> values) {
        Class<?> type = protocol.type();
        // a revision behaves differently, which wire 1 can only tell by the fingerprint
        String released = type.isAnnotationPresent(Revision.class) ? null : RELEASED.getProperty(type.getName());
        return text(group, n, groups, protocol, values, released == null ? fingerprint(type) : released);
    }

    private static String text(
            String group, int n, int groups, Protocol<?> protocol, Class<?> values, String fingerprint) {
        String generic = protocol.type().getTypeParameters().length == 0
                ? ""
                : "<" + values.getSimpleName() + (values.getClassLoader() == null ? "" : " " + fingerprint(values))
                        + ">";
        return "'" + group + "' (n=" + n + (groups > 1 ? ", groups=" + groups : "") + ", " + protocol.name()
                + generic + (protocol.parameters().isEmpty() ? "" : " " + new TreeMap<>(protocol.parameters()))
                + ", fingerprint " + fingerprint + ")";
    }

    private static String fingerprint(Class<?> type) {
        return CodeIdentity.of(type).substring(0, 16);
    }

    /**
     * What the text says, as entries of an identity.
     *
     * @throws MalformedException if it has another form
     */
    static Map<String, String> entries(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new MalformedException("it names no group and algorithm: " + IdentityDiff.shown(text));
        }
        String valueClasses = parts.group("valueClasses");
        Map<String, String> entries = new LinkedHashMap<>();
        entries.put(IdentityKeys.GROUP, parts.group("group"));
        entries.put(IdentityKeys.N, parts.group("n"));
        entries.put(IdentityKeys.GROUPS, Objects.requireNonNullElse(parts.group("groups"), "1"));
        entries.put(IdentityKeys.ALGORITHM, parts.group("algorithm"));
        entries.put(IdentityKeys.VALUES, Objects.requireNonNullElse(parts.group("values"), ""));
        entries.put(IdentityKeys.PARAMETERS, Objects.requireNonNullElse(parts.group("parameters"), ""));
        // revisions are younger than this text
        entries.put(IdentityKeys.REVISION, "0");
        entries.put(IdentityKeys.COMPATIBLE_FROM, "0");
        entries.put(IdentityKeys.CLASSES, parts.group("classes") + (valueClasses == null ? "" : "+" + valueClasses));
        entries.put(IdentityKeys.TEXT, text);
        return entries;
    }
}
