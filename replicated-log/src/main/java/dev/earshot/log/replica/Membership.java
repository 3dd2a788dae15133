package dev.earshot.log.replica;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.slot.SlotProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configurations of the slots in the window. A change that slot s decides holds from slot s + {@link LogLimits#WINDOW}
 * on, so whoever may take part in a slot knows its voters and its leader, and all know the same.
 */
final class Membership {
    /** A configuration, the first slot that it holds for, and the processes of those slots. */
    record ConfigPeriod(long from, MembershipConfig config, List<ConfiguredMember> voters) {
        ConfigPeriod(long from, MembershipConfig config) {
            this(from, config, config.voters());
        }

        /** The number of the process that this member with this disk runs, or -1. */
        int process(String name, long disk) {
            for (int i = 0; i < voters.size(); i++) {
                if (voters.get(i).disk() == disk && voters.get(i).name().equals(name)) {
                    return i;
                }
            }
            return -1;
        }

        int majority() {
            return voters.size() / 2 + 1;
        }
    }

    private final SlotProtocol protocol;
    private final List<ConfigPeriod> eras = new ArrayList<>();
    private int version;

    Membership(SlotProtocol protocol) {
        this.protocol = protocol;
    }

    void reset(List<ConfigPeriod> all) {
        eras.clear();
        eras.addAll(all);
        version++;
    }

    /** Oldest first; empty until the log is founded. */
    List<ConfigPeriod> eras() {
        return eras;
    }

    /** Changes whenever the eras do. */
    int version() {
        return version;
    }

    /** The era of the first slot that is not applied. */
    ConfigPeriod head() {
        return eras.get(0);
    }

    /** The era after all changes that are decided. */
    ConfigPeriod latest() {
        return eras.get(eras.size() - 1);
    }

    /** The era of a slot in the window. */
    ConfigPeriod at(long slot) {
        int i = eras.size() - 1;
        while (eras.get(i).from() > slot) {
            i--;
        }
        return eras.get(i);
    }

    /** Who has to drive the open slots: the latest leader, as soon as it votes in the first of them. */
    ConfiguredMember driver() {
        ConfiguredMember leader = latest().voters().get(0);
        return eras.size() == 1 || head().process(leader.name(), leader.disk()) >= 0
                ? leader
                : head().voters().get(0);
    }

    /** The slot has been applied. */
    void passed(long slot) {
        if (eras.size() > 1 && eras.get(1).from() <= slot + 1) {
            eras.remove(0);
            version++;
        }
    }

    void apply(long slot, BatchItem.Takeover takeover) {
        MembershipConfig config = latest().config();
        ConfiguredMember seat = config.seat(takeover.name());
        if (seat != null
                && seat.role() == ConfiguredMember.Role.VOTER
                && at(slot).config().epoch() == config.epoch()) {
            set(slot, config.ledBy(seat.name()));
        }
    }

    void apply(long slot, BatchItem.MemberJoined seated) {
        MembershipConfig config = latest().config();
        ConfiguredMember seat = config.seat(seated.name());
        if (seat != null) {
            boolean promoted = seat.role() == ConfiguredMember.Role.JOINING
                    && protocol.refuses(latest().voters().size() + 1).isEmpty();
            ConfiguredMember.Role role = promoted ? ConfiguredMember.Role.VOTER : seat.role();
            set(slot, config.with(seat.name(), new ConfiguredMember(seat.name(), seat.address(), seated.disk(), role)));
        }
    }

    /** Makes the change, or says why not. */
    Optional<String> apply(long slot, MembershipChange change) {
        MembershipConfig config = latest().config();
        ConfiguredMember seat = config.seat(change.name());
        Optional<String> refusal = refusal(change, seat);
        if (refusal.isEmpty()) {
            set(
                    slot,
                    switch (change.kind()) {
                        case LEAD -> config.ledBy(change.name());
                        case WITHHELD -> config;
                        case REMOVE -> config.with(change.name(), null);
                        case VOTER, LEARNER -> config.with(change.name(), changed(seat, change));
                    });
        }
        return refusal;
    }

    private static ConfiguredMember changed(@Nullable ConfiguredMember seat, MembershipChange change) {
        boolean votes = seat != null && seat.role() == ConfiguredMember.Role.VOTER;
        return new ConfiguredMember(
                change.name(),
                seat != null && change.address().isEmpty() ? seat.address() : change.address(),
                seat == null ? 0 : seat.disk(),
                change.kind() == MembershipChange.Kind.LEARNER
                        ? ConfiguredMember.Role.LEARNER
                        : votes ? ConfiguredMember.Role.VOTER : ConfiguredMember.Role.JOINING);
    }

    /** A refusal is an answer, and so part of the digest: other words would stop a member of another release. */
    private Optional<String> refusal(MembershipChange change, @Nullable ConfiguredMember seat) {
        List<ConfiguredMember> seats = latest().config().seats();
        String name = change.name();
        if (change.kind() == MembershipChange.Kind.WITHHELD) {
            return Optional.of("this change of " + name + " would stop the log, because members are down;"
                    + " start or remove those first");
        }
        boolean adds = change.kind() == MembershipChange.Kind.VOTER || change.kind() == MembershipChange.Kind.LEARNER;
        boolean votes = seat != null && seat.role() == ConfiguredMember.Role.VOTER;
        if (seat == null && !adds) {
            return Optional.of(name + " is not a member; the members are "
                    + String.join(
                            ", ", seats.stream().map(ConfiguredMember::name).toList()));
        }
        if (change.kind() == MembershipChange.Kind.LEAD) {
            return votes ? Optional.empty() : Optional.of(name + " does not vote, so it cannot lead");
        }
        if (seat == null && (name.isEmpty() || change.address().isEmpty())) {
            return Optional.of("a new member needs a name and an address");
        }
        if (name.length() > LogLimits.NAME || change.address().length() > LogLimits.NAME) {
            return Optional.of("a name or an address has at most " + LogLimits.NAME + " characters");
        }
        if (seat == null && seats.size() >= LogLimits.MEMBERS) {
            return Optional.of("a log has at most " + LogLimits.MEMBERS + " members; remove one first");
        }
        int n = latest().voters().size() + (change.kind() == MembershipChange.Kind.VOTER ? 1 : 0) - (votes ? 1 : 0);
        return n == 0
                ? Optional.of(name + " is the last voter; add another first")
                : protocol.refuses(n).map(why -> "the algorithm does not allow " + n + " voters: " + why);
    }

    private void set(long slot, MembershipConfig config) {
        if (config.equals(latest().config())) {
            return;
        }
        ConfigPeriod era = new ConfigPeriod(slot + LogLimits.WINDOW, config);
        if (latest().from() == era.from()) {
            eras.remove(eras.size() - 1);
        }
        eras.add(era);
        version++;
    }
}
