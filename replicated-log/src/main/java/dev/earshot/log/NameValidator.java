package dev.earshot.log;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.net.HostPort;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Endpoint;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks the names that users give. They stand in certificates, paths, metrics and messages. */
final class NameValidator {
    private static final Pattern MEMBER = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?");
    private static final Pattern LOG = Pattern.compile("[A-Za-z0-9_.:/-]{1," + LogLimits.NAME + "}");

    private NameValidator() {}

    static String member(String name) {
        if (!MEMBER.matcher(Objects.requireNonNull(name, "the name of a member is null"))
                        .matches()
                || name.equals(Tls.CLIENT)) {
            throw new IllegalArgumentException(quoted(name)
                    + " is not a valid member name; use up to 63 lower-case letters and digits, with hyphens"
                    + " or dots between them, and not '" + Tls.CLIENT + "'");
        }
        return name;
    }

    static String log(String name) {
        if (!LOG.matcher(Objects.requireNonNull(name, "the name of a log is null"))
                .matches()) {
            throw new IllegalArgumentException(quoted(name) + " is not a valid log name; use 1 to " + LogLimits.NAME
                    + " ASCII letters, digits and the signs _ . : / -");
        }
        return name;
    }

    private static String quoted(String name) {
        return "'" + (name.length() > 70 ? name.substring(0, 70) + "…" : name).replaceAll("\\p{Cntrl}", "?") + "'";
    }

    /** The members of a group file, each with its {@code host:port}. */
    static SortedMap<String, String> addresses(GroupConfig group) {
        SortedMap<String, String> addresses = new TreeMap<>();
        for (int p = 0; p < group.n(); p++) {
            Endpoint member = group.members().get(p);
            addresses.put("p" + p, new HostPort(member.host(), member.port()).toString());
        }
        return addresses;
    }
}
