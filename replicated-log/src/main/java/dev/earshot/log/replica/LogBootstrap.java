package dev.earshot.log.replica;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.store.WalEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Founds a log when every founder has said that it knows of no founding, and has named the same disks of all founders.
 * A member that has the log never says so, and what it said before cannot name a disk that is newer. Neither two halves
 * nor members with new disks can therefore found it a second time. A member that {@linkplain ReplicaHost#mayFound may
 * not found} names no disks, so it only asks for the log.
 *
 * <p>The log may have gained members since the founders were listed, so any other member that is heard has a say too.
 */
final class LogBootstrap {
    private final ReplicaHost host;
    private final String log;
    private final ReplicaPeers peers;
    private final long founders;

    /** The disks of the founders that are blank. */
    private final Map<String, Long> disks = new HashMap<>();

    /** The lineage that each of the others expects from the disks that it knows, or 0. */
    private final Map<String, Long> echoes = new HashMap<>();

    private long askAt;
    private int asked;

    LogBootstrap(ReplicaHost host, String log, ReplicaPeers peers) {
        this.host = host;
        this.log = log;
        this.peers = peers;
        founders = hash(host.founders.toString().getBytes(StandardCharsets.UTF_8));
        disks.put(host.name, host.disk);
        askAt = host.now();
    }

    /** Tells the other founders what this one knows, less and less often. */
    void ask() {
        if (host.now() - askAt < 0) {
            return;
        }
        askAt = host.now() + (host.settings.retry() << Math.min(asked++, 3));
        WalEntry.Founded expected = expected();
        LogMessage blank = new LogMessage.NotFounded(founders, expected == null ? 0 : expected.lineage());
        for (String name : host.founders.keySet()) {
            if (!name.equals(host.name)) {
                peers.send(peers.get(name), blank);
            }
        }
        witnesses().forEach(witness -> peers.send(witness, blank));
    }

    /** The other founders that send no heartbeats. */
    List<String> unheard() {
        return host.founders.keySet().stream()
                .filter(name -> !name.equals(host.name) && !host.heard().contains(name))
                .toList();
    }

    /** The members that are no founders, are heard, and may have the log. */
    private List<ReplicaPeer> witnesses() {
        return host.heard().stream()
                .filter(name -> !host.founders.containsKey(name))
                .map(peers::get)
                .filter(peer -> !peer.absent)
                .toList();
    }

    /** Takes the word of a blank member, and says whether that was given the same founders. */
    boolean heard(ReplicaPeer from, LogMessage.NotFounded blank) {
        if (blank.founders() != founders) {
            peers.send(from, new LogMessage.Absent());
            return false;
        }
        if (host.founders.containsKey(from.name())) {
            echoes.put(from.name(), blank.echo());
            if (!Objects.equals(disks.put(from.name(), from.contact.disk), from.contact.disk)) {
                askAt = host.now();
                asked = 0;
            }
        }
        return true;
    }

    /** What the member has said no longer holds: it has restarted, or it has the log. */
    void forget(String name) {
        disks.remove(name);
    }

    /** The founding, once all founders expect it. */
    WalEntry.@Nullable Founded result() {
        WalEntry.Founded expected = expected();
        return expected != null
                        && echoes.values().stream().allMatch(echo -> echo == expected.lineage())
                        && witnesses().isEmpty()
                ? expected
                : null;
    }

    /** The founding that follows from the disks, once all are known and this member may found. */
    private WalEntry.@Nullable Founded expected() {
        if (!host.mayFound || disks.size() < host.founders.size()) {
            return null;
        }
        List<ConfiguredMember> seats = new ArrayList<>();
        StringBuilder identity = new StringBuilder(log);
        host.founders.forEach((name, address) -> {
            long disk = Objects.requireNonNull(disks.get(name));
            seats.add(new ConfiguredMember(name, address, disk, ConfiguredMember.Role.VOTER));
            identity.append('\n')
                    .append(name)
                    .append('\n')
                    .append(address)
                    .append('\n')
                    .append(disk);
        });
        long lineage = hash(identity.toString().getBytes(StandardCharsets.UTF_8)) | 1;
        return new WalEntry.Founded(
                lineage, new MembershipConfig(seats, seats.get(0).name(), 0));
    }

    private static long hash(byte[] bytes) {
        long hash = 0xcbf29ce484222325L;
        for (byte each : bytes) {
            hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
        }
        return hash;
    }
}
