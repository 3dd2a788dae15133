package dev.earshot.runtime.akka.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.text.UnknownFormException;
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
import java.util.function.Consumer;
import java.util.function.Function;

/** A section of the file of a group, being read. */
final class GroupFile {
    static final int MAX_MEMBERS = 1_000;
    static final int MAX_GROUPS = 1 << 20;
    static final int MAX_INSTANCES = 1 << 20;
    static final int MAX_RESULTS = 1 << 24;

    private static final int LAST_PORT = 65_535;

    private final Config section;
    private final Path folder;
    private final Consumer<String> warnings;

    private GroupFile(Config section, Path folder, Consumer<String> warnings, String... keys) {
        this.section = section;
        this.folder = folder;
        this.warnings = warnings;
        new TreeMap<>(section.root()).forEach((key, value) -> {
            if (!List.of(keys).contains(key)) {
                throw new RefusedException(value.origin().description() + ": unknown key '" + key + "'"
                        + Nearest.question(key, List.of(keys), "the keys here are " + String.join(", ", keys)));
            }
        });
    }

    static GroupConfig read(Path file, Consumer<String> warnings) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new RefusedException(
                    "there is no file " + file + " to read; docs/deploy/deployment.md shows the file of a group");
        }
        try {
            return new GroupFile(
                            HoconReader.read(file),
                            file.toAbsolutePath().getParent(),
                            warnings,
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
            throw new RefusedException(e.getMessage() + "; docs/deploy/deployment.md shows the file of a group");
        }
    }

    private GroupConfig group() {
        String name = section.getString("name");
        if (!name.matches("[a-z]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw bad("name", "expected lower-case letters, digits and hyphens, since certificates carry the name");
        }
        List<Endpoint> members = members();
        return new GroupConfig(
                name,
                members,
                code(),
                path("journal", paths -> paths.journal(text("journal", GroupFilePaths.JOURNAL))),
                section.hasPath("tls")
                        ? Optional.of(within("tls", "authority", "certificate", "key", "store", "password")
                                .keys(GroupConfig.holders(members.size())))
                        : Optional.empty(),
                within("policy", "timeout", "close", "catch-up", "rules", "synchronous")
                        .policy(),
                number("groups", 1, MAX_GROUPS),
                number("most-instances", 1 << 12, MAX_INSTANCES),
                text("results", "all").equals("all") ? ResultStore.ALL : number("results", 0, MAX_RESULTS));
    }

    private GroupFile within(String key, String... keys) {
        return new GroupFile(
                section.hasPath(key) ? section.getConfig(key) : ConfigFactory.empty(), folder, warnings, keys);
    }

    private List<Endpoint> members() {
        List<Endpoint> members = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        List<? extends Config> listed = section.getConfigList("members");
        if (listed.size() > MAX_MEMBERS) {
            throw new RefusedException(section.getValue("members").origin().description() + ": there are "
                    + listed.size() + " members, and the limit is " + MAX_MEMBERS);
        }
        for (Config each : listed) {
            Endpoint it = new GroupFile(each, folder, warnings, "host", "port", "client-port", "metrics-port", "bind")
                    .endpoint();
            for (int port : new int[] {it.port(), it.clientPort(), it.metricsPort()}) {
                if (port != 0 && !taken.add(it.canonicalHost() + ":" + port)) {
                    throw new RefusedException(
                            each.origin().description() + ": " + ClusterCarrier.host(it) + ":" + port
                                    + " is used twice; each member needs its own ports, and client-port defaults to port + 100");
                }
            }
            members.add(it);
        }
        if (members.isEmpty()) {
            throw bad("members", "a group needs at least one member");
        }
        return members;
    }

    private Endpoint endpoint() {
        String host = unbracketed("host").toLowerCase(Locale.ROOT);
        try {
            new URI(null, null, host, 1, null, null, null);
            if (!host.matches("[a-z0-9.:-]+") || host.matches("[0.:]+")) {
                throw new URISyntaxException(host, "nobody is reached there");
            }
        } catch (URISyntaxException e) {
            throw bad("host", "expected the name or address at which the others reach the member, without a port");
        }
        int port = number("port", section.getInt("port"), section.hasPath("client-port") ? LAST_PORT : LAST_PORT - 100);
        return new Endpoint(
                host,
                section.hasPath("bind") ? unbracketed("bind") : host,
                port,
                number("client-port", port + 100, LAST_PORT),
                number("metrics-port", 0, LAST_PORT));
    }

    /** A name or an address; that of IPv6 may be in brackets, as in a URL. */
    private String unbracketed(String key) {
        return section.getString(key).strip().replaceFirst("^\\[([^:]*:.*)]$", "$1");
    }

    private int parameter(String key) {
        double value = section.getDouble(key);
        if (value != (int) value) {
            throw bad(key, "expected a whole number");
        }
        return (int) value;
    }

    private GroupConfig.Code code() {
        Map<String, Integer> parameters = new TreeMap<>();
        if (section.hasPath("parameters")) {
            section.getConfig("parameters")
                    .entrySet()
                    .forEach(it -> parameters.put(it.getKey(), parameter("parameters." + it.getKey())));
        }
        List<String> places = section.hasPath("classpath") ? section.getStringList("classpath") : List.of();
        return new GroupConfig.Code(
                Optional.ofNullable(text("protocol", null)),
                parameters,
                places.stream()
                        .map(place -> path("classpath", paths -> paths.file(place, List.of(""))))
                        .toList());
    }

    private KeyFiles keys(List<String> holders) {
        Path authority = file("authority", "tls/authority.crt", holders);
        if (!section.hasPath("store")) {
            return new KeyFiles(
                    authority,
                    file("certificate", "tls/{name}.crt", holders),
                    Optional.of(file("key", "tls/{name}.key", holders)),
                    "");
        }
        if (section.hasPath("certificate") || section.hasPath("key")) {
            throw bad("store", "give either a store, or a certificate and a key");
        }
        return new KeyFiles(authority, file("store", "", holders), Optional.empty(), section.getString("password"));
    }

    private Path file(String key, String byDefault, List<String> holders) {
        return path(key, paths -> paths.file(text(key, byDefault), holders));
    }

    private <T> T path(String key, Function<GroupFilePaths, T> read) {
        try {
            return read.apply(new GroupFilePaths(folder, warning -> warnings.accept(about(key, warning))));
        } catch (IllegalArgumentException e) {
            throw bad(key, e.getMessage());
        }
    }

    private RoundPolicy policy() {
        RoundPolicy closing = RoundPolicy.of(
                        notation("timeout", Policies.defaultTimeout(), Policies::timeout, Policies.TIMEOUTS))
                .withClosing(notation("close", "enough", Policies::closing, Policies.CLOSINGS))
                .withCatchUp(notation("catch-up", "swift", Policies::catchUp, "swift, " + Policies.CATCH_UPS));
        RuleSet rules = notation("rules", RuleSet.DEFAULT.row(), RuleSet::parseStored, RuleSet.FORMS);
        RuleSet.removedIn(text("rules", RuleSet.DEFAULT.row()))
                .ifPresent(removed ->
                        warnings.accept(about("rules", "the members run '" + rules.text() + "', because " + removed)));
        RoundPolicy policy = rules.over(closing);
        return section.hasPath("synchronous") && section.getBoolean("synchronous")
                ? policy.acknowledgingSynchrony()
                : policy;
    }

    private <T> T notation(String key, String byDefault, Function<String, T> read, String allowed) {
        try {
            return read.apply(text(key, byDefault));
        } catch (IllegalArgumentException e) {
            throw bad(key, UnknownFormException.explain(e, allowed));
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
            throw bad(key, "expected a whole number from 1 to " + most);
        }
        return (int) value;
    }

    private RefusedException bad(String key, String why) {
        return new RefusedException(about(key, why));
    }

    private String about(String key, String what) {
        return (section.getValue(key).origin().description() + ": " + key + " is '" + section.getAnyRef(key) + "': "
                        + what)
                .replace("\t", "\\t")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\b", "\\b")
                .replace("\f", "\\f");
    }
}
