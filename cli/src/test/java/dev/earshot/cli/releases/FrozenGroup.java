package dev.earshot.cli.releases;

import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.JournalCodecs;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/** The groups of three whose journals are frozen, as WriteJournals.java and WriteBar.java ran them. */
enum FrozenGroup {
    VOTES("LastVoting", Map.of(), Integer.class, 2),
    PARAMETERS("Ate", Map.of("T", 2, "E", 2), Integer.class, 1),
    WAITING("UniformVoting", Map.of(), Integer.class, 1),
    RECORDS("Auction", Map.of(), Auction.Bid.class, 1),
    REBORN("LastVoting", Map.of(), Integer.class, 1),
    TORN("LastVoting", Map.of(), String.class, 1),
    BARRED("LastVoting", Map.of(), Integer.class, 2);

    private static final Map<FrozenGroup, Identity> IDENTITIES = new ConcurrentHashMap<>();

    private final String algorithm;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<String, Integer> parameters;

    final Class<?> values;
    final int groups;

    FrozenGroup(String algorithm, Map<String, Integer> parameters, Class<?> values, int groups) {
        this.algorithm = algorithm;
        this.parameters = parameters;
        this.values = values;
        this.groups = groups;
    }

    /** The groups in the archive of this release. */
    static List<FrozenGroup> of(FrozenRelease release) {
        return Arrays.stream(values())
                .filter(group -> group != BARRED || release == FrozenRelease.EIGHTH)
                .toList();
    }

    String groupName() {
        return name().toLowerCase(Locale.ROOT);
    }

    Protocol<?> protocol() {
        return this == RECORDS
                ? Protocol.of(Auction::new)
                : Catalog.find(algorithm).orElseThrow().load(3, parameters);
    }

    /** Unpacks its folder, with the journals of this format. */
    Path unpack(int format, Path into) throws IOException {
        return unpack(format == 1 ? FrozenRelease.SECOND : FrozenRelease.THIRD, into);
    }

    /** Unpacks its folder, with the journals of this release. */
    Path unpack(FrozenRelease release, Path into) throws IOException {
        return release.unpack("journals.zip", groupName(), into);
    }

    JournalFile<?> open(int process, Disk disk) {
        return open(process, disk, identity());
    }

    Identity identity() {
        return IDENTITIES.computeIfAbsent(this, key -> Identity.of(groupName(), 3, groups, protocol(), values));
    }

    JournalFile<?> open(int process, Disk disk, Identity identity) {
        Protocol<?> protocol = protocol();
        return new JournalFile<>(
                disk,
                identity,
                ProcessContext.of(protocol, 3, Pid.of(process), RoundPolicy.timeout(Duration.ofSeconds(1))),
                JournalCodecs.of(protocol, values),
                1000,
                JournalFile.FILE_BYTES);
    }

    /** All that a journal holds, as the release that wrote it listed it in p0.txt, p1.txt or p2.txt. */
    static List<String> contents(JournalFile<?> file) {
        List<String> lines = new ArrayList<>(List.of("note " + HexFormat.of().formatHex(file.note())));
        for (int group : file.groups()) {
            Recovered found = file.recovered(group);
            lines.add("group " + group + " used "
                    + LongStream.rangeClosed(1, found.used().highest())
                            .filter(found.used()::contains)
                            .boxed()
                            .toList());
            found.results().forEach((instance, result) -> lines.add(instance + " result " + result));
            found.live()
                    .forEach((instance, it) -> lines.add(instance + " round " + it.round() + " "
                            + Arrays.deepToString(it.states().toArray()) + " result " + it.result() + " of round "
                            + it.resultRound()));
        }
        return lines;
    }
}
