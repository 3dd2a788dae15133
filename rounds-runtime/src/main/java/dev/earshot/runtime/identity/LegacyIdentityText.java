package dev.earshot.runtime.identity;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.specs.lockstep.CodeIdentity;
import dev.earshot.specs.lockstep.Protocol;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The identity of wire 1 and journal 1, as in {@code 'votes' (n=3, LastVoting<String>, fingerprint 0123456789abcdef)}.
 * The fingerprints are hashes of class files. Members and clients that speak only wire 1 compare the whole text.
 */
final class LegacyIdentityText {
    private static final Pattern FORM = Pattern.compile("'(?<group>.*)' \\(n=(?<n>\\d+)(, groups=(?<groups>\\d+))?, "
            + "(?<algorithm>[^<, ]*)(<(?<values>[^ >]*)( (?<valueClasses>\\p{XDigit}{16}))?>)?"
            + "( \\{(?<parameters>[^}]*)})?, fingerprint (?<classes>\\p{XDigit}{16})\\)");

    private LegacyIdentityText() {}

    static String of(String group, int n, int groups, Protocol<?> protocol, Class<?> values) {
        String generic = protocol.type().getTypeParameters().length == 0
                ? ""
                : "<" + values.getSimpleName() + (values.getClassLoader() == null ? "" : " " + fingerprint(values))
                        + ">";
        return "'" + group + "' (n=" + n + (groups > 1 ? ", groups=" + groups : "") + ", " + protocol.name()
                + generic + (protocol.parameters().isEmpty() ? "" : " " + new TreeMap<>(protocol.parameters()))
                + ", fingerprint " + fingerprint(protocol.type()) + ")";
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
