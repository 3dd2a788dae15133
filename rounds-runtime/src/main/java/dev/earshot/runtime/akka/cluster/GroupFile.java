package dev.earshot.runtime.akka.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.wire.Endpoint;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** A section of the file of a group, being read. */
final class GroupFile {
    private static final int LAST_PORT = 65_535;

    private final Config section;
    private final Path folder;

    private GroupFile(Config section, Path folder, String... keys) {
        this.section = section;
        this.folder = folder;
        new TreeMap<>(section.root()).forEach((key, value) -> {
            if (!List.of(keys).contains(key)) {
                throw new RefusedException(value.origin().description() + ": unknown key '" + key + "'"
                        + Nearest.question(key, List.of(keys)) + "; the keys here are " + String.join(", ", keys));
            }
        });
    }

    static GroupConfig read(Path file) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new RefusedException(
                    "there is no file " + file + " to read; docs/deployment.md shows the file of a group");
        }
        try {
            Config all = ConfigFactory.parseFile(
                            file.toFile(), ConfigParseOptions.defaults().setSyntax(ConfigSyntax.CONF))
                    .resolve();
            return new GroupFile(
                            all,
                            file.toAbsolutePath().getParent(),
                            "name",
                            "members",
                            "protocol",
                            "parameters",
                            "classpath",
                            "journal",
                            "tls",
                            "policy",
                            "groups",
                            "most-instances",
                            "results")
                    .group();
        } catch (ConfigException | InvalidPathException e) {
            throw new RefusedException(e.getMessage() + "; docs/deployment.md shows the file of a group");
        }
    }

    private GroupConfig group() {
        String name = section.getString("name");
        if (!name.matches("[a-z]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw bad("name", "it is lower-case letters, digits and hyphens, since it stands in certificates");
        }
        String journal = text("journal", "journal");
        return new GroupConfig(
                name,
                members(),
                code(),
                journal.equals("none") ? Optional.empty() : Optional.of(folder.resolve(journal)),
                section.hasPath("tls")
                        ? Optional.of(within("tls", "authority", "certificate", "key", "store", "password")
                                .keys())
                        : Optional.empty(),
                within("policy", "timeout", "close", "catch-up", "synchronous").policy(),
                number("groups", 1, 1 << 20),
                number("most-instances", 1 << 12, 1 << 20),
                number("results", 1 << 14, 1 << 24));
    }

    private GroupFile within(String key, String... keys) {
        return new GroupFile(section.hasPath(key) ? section.getConfig(key) : ConfigFactory.empty(), folder, keys);
    }

    private List<Endpoint> members() {
        List<Endpoint> members = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (Config each : section.getConfigList("members")) {
            Endpoint it = new GroupFile(each, folder, "host", "port", "client-port", "metrics-port", "bind").endpoint();
            for (int port : new int[] {it.port(), it.clientPort(), it.metricsPort()}) {
                if (port != 0 && !taken.add(it.host().replaceAll("^localhost$", "127.0.0.1") + ":" + port)) {
                    throw new RefusedException(
                            each.origin().description() + ": " + it.host() + ":" + port
                                    + " is there twice; each member needs ports of its own, and its client-port is its port + 100 unless said");
                }
            }
            members.add(it);
        }
        if (members.isEmpty()) {
            throw bad("members", "a group has one member at least");
        }
        return members;
    }

    private Endpoint endpoint() {
        String host = section.getString("host").toLowerCase(Locale.ROOT);
        try {
            new URI(null, null, host, 1, null, null, null);
            if (!host.matches("[a-z0-9.:-]+") || host.matches("[0.:]+")) {
                throw new URISyntaxException(host, "nobody is reached there");
            }
        } catch (URISyntaxException e) {
            throw bad("host", "it is the name or address under which the others reach the member, without a port");
        }
        int port = number("port", section.getInt("port"), section.hasPath("client-port") ? LAST_PORT : LAST_PORT - 100);
        return new Endpoint(
                host,
                text("bind", host),
                port,
                number("client-port", port + 100, LAST_PORT),
                number("metrics-port", 0, LAST_PORT));
    }

    private GroupConfig.Code code() {
        Map<String, Integer> parameters = new TreeMap<>();
        if (section.hasPath("parameters")) {
            section.getConfig("parameters")
                    .entrySet()
                    .forEach(it -> parameters.put(it.getKey(), section.getInt("parameters." + it.getKey())));
        }
        List<String> places = section.hasPath("classpath") ? section.getStringList("classpath") : List.of();
        return new GroupConfig.Code(
                Optional.ofNullable(text("protocol", null)),
                parameters,
                places.stream().map(folder::resolve).toList());
    }

    private KeyFiles keys() {
        Path authority = folder.resolve(text("authority", "tls/authority.crt"));
        if (!section.hasPath("store")) {
            return new KeyFiles(
                    authority,
                    folder.resolve(text("certificate", "tls/{name}.crt")),
                    Optional.of(folder.resolve(text("key", "tls/{name}.key"))),
                    "");
        }
        if (section.hasPath("certificate") || section.hasPath("key")) {
            throw bad("store", "a store stands in the place of certificate and key");
        }
        return new KeyFiles(
                authority, folder.resolve(section.getString("store")), Optional.empty(), section.getString("password"));
    }

    private RoundPolicy policy() {
        RoundPolicy policy = RoundPolicy.of(
                        notation("timeout", Policies.USUAL_TIMEOUT, Policies::timeout, Policies.TIMEOUTS))
                .withClosing(notation("close", "enough", Policies::closing, Policies.CLOSINGS))
                .withCatchUp(notation("catch-up", "first", Policies::catchUp, Policies.CATCH_UPS));
        return section.hasPath("synchronous") && section.getBoolean("synchronous")
                ? policy.acknowledgingSynchrony()
                : policy;
    }

    private <T> T notation(String key, String byDefault, Function<String, T> read, String allowed) {
        try {
            return read.apply(text(key, byDefault));
        } catch (IllegalArgumentException e) {
            throw bad(key, e.getMessage() + "; it is " + allowed);
        }
    }

    private String text(String key, String byDefault) {
        return section.hasPath(key) ? section.getString(key) : byDefault;
    }

    private int number(String key, int byDefault, int most) {
        if (!section.hasPath(key)) {
            return byDefault;
        }
        double value = section.getDouble(key);
        if (value < 1 || value > most || value != Math.rint(value)) {
            throw bad(key, "it is a whole number from 1 to " + most);
        }
        return (int) value;
    }

    private RefusedException bad(String key, String why) {
        return new RefusedException(section.getValue(key).origin().description() + ": " + key + " is '"
                + section.getAnyRef(key) + "': " + why);
    }
}
