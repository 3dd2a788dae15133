package dev.earshot.runtime.akka.cluster;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.tls.TestAuthority;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A group on several machines. All members and clients read the same file; docs/deploy/deployment.md has its keys.
 *
 * @param name of the group, as its certificates have it
 * @param members where p0, p1, … are
 * @param code what the command line loads; Java gives the algorithm itself
 * @param journal the folder in which each process has one of its own; empty if nothing is kept
 * @param keys the TLS material, with {@code {name}} in its paths for the holder; empty without TLS
 * @param policy how rounds are run
 * @param groups this many groups share the members, their connections and their journals; each numbers its own
 *     instances
 * @param mostInstances a member takes no proposal while it has this many undecided instances
 * @param results a member remembers the results of this many ended instances; {@link Integer#MAX_VALUE} for all
 */
public record GroupConfig(
        String name,
        List<Endpoint> members,
        Code code,
        Optional<Path> journal,
        Optional<KeyFiles> keys,
        RoundPolicy policy,
        int groups,
        int mostInstances,
        int results) {
    /** The name of an algorithm, the values of its parameters, and where its classes are. */
    public record Code(Optional<String> protocol, Map<String, Integer> parameters, List<Path> classPath) {}

    /** Copies the list. */
    public GroupConfig {
        members = List.copyOf(members);
    }

    /**
     * Reads a HOCON file. Paths in it are relative to its folder. Warnings go to the log of members.
     *
     * @throws RefusedException if it describes no group, with the line
     */
    public static GroupConfig read(Path file) {
        return read(file, MemberLog::warn);
    }

    /**
     * The same, with warnings for the caller, such as that a rule no longer exists.
     *
     * @throws RefusedException if it describes no group, with the line
     */
    public static GroupConfig read(Path file, Consumer<String> warnings) {
        return GroupFile.read(file, warnings);
    }

    /** The number of members. */
    public int n() {
        return members.size();
    }

    /** The names p0, p1, … */
    public List<String> processes() {
        return holders().subList(0, n());
    }

    /** Who has a certificate: the processes, and then {@link Tls#CLIENT}. */
    public List<String> holders() {
        return holders(n());
    }

    static List<String> holders(int n) {
        return Stream.concat(IntStream.range(0, n).mapToObj(p -> "p" + p), Stream.of(Tls.CLIENT))
                .toList();
    }

    /**
     * The index of the process with this name.
     *
     * @throws RefusedException if there is none
     */
    public int indexOf(String process) {
        int index = processes().indexOf(process);
        if (index < 0) {
            throw new RefusedException("the group '" + name + "' has no process '" + process + "'; it has "
                    + String.join(", ", processes()));
        }
        return index;
    }

    /** The files of a holder. */
    public Optional<KeyFiles> keys(String holder) {
        UnaryOperator<Path> own = path -> Path.of(path.toString().replace("{name}", holder));
        return keys.map(all -> new KeyFiles(
                own.apply(all.authority()),
                own.apply(all.certificate()),
                all.key().map(own),
                all.password()));
    }

    /**
     * The TLS of a holder, if the group has TLS.
     *
     * @param insecure whether it may have none although it is not on loopback
     * @throws RefusedException if it needs TLS, or the files are not valid
     */
    public Optional<Tls> tls(String holder, boolean insecure, Consumer<String> notices) {
        if (keys.isEmpty() && !insecure && !members.stream().allMatch(Endpoint::isLoopback)) {
            throw new RefusedException("the group '" + name
                    + "' has addresses that are not loopback, and no TLS: anybody could vote and propose;"
                    + " add a section tls, or give --insecure");
        }
        return keys(holder).map(files -> new Tls(files, name, holder, notices));
    }

    /**
     * Makes a test authority, and certificates of it for all holders.
     *
     * @return the files that were written
     * @throws RefusedException if the group has no TLS, or one of the files is there
     */
    public List<Path> makeTestCertificates() throws IOException {
        if (keys.isEmpty()) {
            throw new RefusedException("the group '" + name + "' has no section tls; add one, such as tls {}");
        }
        Set<Path> files = new LinkedHashSet<>();
        for (String holder : holders()) {
            KeyFiles own = keys(holder).orElseThrow();
            files.add(own.authority());
            if (!files.add(own.certificate()) || !own.key().map(files::add).orElse(true)) {
                throw new RefusedException(
                        "two keys or certificates would be in one file; put {name} into their paths");
            }
        }
        for (Path file : files) {
            if (Files.exists(file)) {
                throw new RefusedException(file + " already exists, and keys and certificates are never overwritten;"
                        + " remove them all to get new ones");
            }
        }
        TestAuthority authority = new TestAuthority(name);
        for (int p = 0; p <= n(); p++) {
            String holder = holders().get(p);
            authority.issue(
                    keys(holder).orElseThrow(),
                    holder,
                    p < n() ? Optional.of(members.get(p).host()) : Optional.empty(),
                    TestAuthority.VALID);
        }
        return List.copyOf(files);
    }
}
