package dev.earshot.log.simulation;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members of one log, and knows which disks it can spare. It assumes the worst of each change whose outcome
 * it does not know, so that a quorum of seated voters always keeps its disks.
 */
final class Operator {
    private static final int MOST_OPEN_CHANGES = 3;

    final LogOracle ledger;
    private final World world;
    private final List<Order> open = new ArrayList<>();
    private List<ConfiguredMember> settled = List.of();
    private ReplicaStatus view = new ReplicaStatus(null, -1, 0, 0, 0, 0, List.of(), null);

    Operator(World world, LogOracle ledger) {
        this.world = world;
        this.ledger = ledger;
    }

    /** The most advanced position that it has seen at any member. */
    ReplicaStatus view() {
        for (Machine machine : world.machines) {
            Member member = machine.member();
            if (member != null) {
                ReplicaStatus position = member.replica(ledger).position();
                if (position.slot() >= view.slot() && !position.members().isEmpty()) {
                    view = position;
                }
            }
        }
        if (settled.isEmpty()) {
            settled = seatsOf(view);
        }
        return view;
    }

    /** Relies on the latest seats alone once they are in effect, and durably so at all who hold one. */
    void settle() {
        ReplicaStatus seen = view();
        List<ConfiguredMember> seats = seatsOf(seen);
        if ((seats.equals(settled) && open.isEmpty()) || seen.slot() < ledger.lastChange() + LogLimits.WINDOW - 1) {
            return;
        }
        List<Member> holders = new ArrayList<>();
        for (ConfiguredMember seat : seats) {
            Machine machine = world.machine(seat.name());
            Member member = machine.member();
            if (seat.role() == ConfiguredMember.Role.VOTER && seat.disk() == machine.disk()) {
                if (member == null || member.replica(ledger).position().slot() < seen.slot()) {
                    return;
                }
                holders.add(member);
            }
        }
        long now = world.time.now();
        world.time.after(Scenario.TIMEOUT / 3, () -> {
            if (holders.stream().allMatch(member -> member.hasSyncedSince(now))) {
                world.trace(
                        "",
                        () -> ledger + " has settled on "
                                + seats.stream()
                                        .map(it -> it.name() + " " + it.role())
                                        .toList());
                settled = seats;
                open.removeIf(order -> order.index <= seen.applied());
            }
        });
    }

    private static List<ConfiguredMember> seatsOf(ReplicaStatus position) {
        return position.members().stream().map(ReplicaStatus.Member::seat).toList();
    }

    List<ConfiguredMember> seats() {
        return seatsOf(view());
    }

    /** The leader as far as one is known, and otherwise any machine. */
    Machine leader() {
        String leader = view().leader();
        return leader == null ? world.anyOf(world.machines) : world.machine(leader);
    }

    boolean needs(Machine machine) {
        return seats().isEmpty()
                || Stream.concat(settled.stream(), seats().stream())
                        .anyMatch(seat -> seat.name().equals(machine.name))
                || open.stream().anyMatch(order -> order.change.name().equals(machine.name));
    }

    boolean canSpareDiskOf(Machine machine) {
        return ledger.hasCommitted() && keepsQuorum(machine, null);
    }

    void change(MembershipChange.Kind kind, Machine machine) {
        Member at = (world.oneIn(3) ? leader() : world.anyOf(world.machines)).member();
        MembershipChange change =
                new MembershipChange(kind, machine.name, kind == MembershipChange.Kind.LEAD ? "" : machine.address());
        if (at == null || (kind != MembershipChange.Kind.LEAD && !mayOrder(change))) {
            return;
        }
        Order order = new Order(change);
        if (kind != MembershipChange.Kind.LEAD) {
            open.add(order);
        }
        world.trace(at.name(), () -> ledger + " is asked for " + change);
        at.run(() -> at.replica(ledger).submit(order));
    }

    private boolean mayOrder(MembershipChange change) {
        return !seats().isEmpty() && open.size() < MOST_OPEN_CHANGES && keepsQuorum(null, change);
    }

    private boolean keepsQuorum(@Nullable Machine lost, @Nullable MembershipChange next) {
        view();
        List<ConfiguredMember> seats = settled;
        List<MembershipChange> changes = new ArrayList<>();
        open.forEach(order -> changes.add(order.change));
        if (next != null) {
            changes.add(next);
        }
        int intact = 0;
        int broken = 0;
        for (Machine machine : world.machines) {
            ConfiguredMember seat = seats.stream()
                    .filter(each -> each.name().equals(machine.name))
                    .findAny()
                    .orElse(new ConfiguredMember(machine.name, "", 0, ConfiguredMember.Role.LEARNER));
            boolean mayVote = seat.role() != ConfiguredMember.Role.LEARNER;
            boolean mayLeave = false;
            for (MembershipChange change : changes) {
                if (change.name().equals(machine.name)) {
                    mayVote |= change.kind() == MembershipChange.Kind.VOTER;
                    mayLeave |= change.kind() != MembershipChange.Kind.VOTER;
                }
            }
            boolean holdsSeat = seat.role() == ConfiguredMember.Role.VOTER && seat.disk() == machine.disk();
            if (machine.equals(lost)
                    || (!holdsSeat && (seat.role() == ConfiguredMember.Role.VOTER || machine.hasLostDisk()))) {
                broken += mayVote ? 1 : 0;
            } else if (holdsSeat && !mayLeave) {
                intact++;
            }
        }
        return !seats.isEmpty()
                && ((lost == null && broken == 0) || world.scenario.algorithm().isQuorum(intact, intact + broken));
    }

    private final class Order implements SessionRequest {
        private final MembershipChange change;
        private long index = Long.MAX_VALUE;

        Order(MembershipChange change) {
            this.change = change;
        }

        @Override
        public byte[] command() {
            return change.bytes();
        }

        @Override
        public RequestChunk.Kind kind() {
            return RequestChunk.Kind.CHANGE;
        }

        @Override
        public void answered(long at, byte[] refusal) {
            index = at;
            world.trace("", () -> ledger + " answers " + change + " with " + Command.result(refusal));
            world.count(
                    refusal.length > 0
                            ? Event.CHANGE_REFUSED
                            : switch (change.kind()) {
                                case WITHHELD -> Event.CHANGE_REFUSED;
                                case VOTER -> Event.VOTER_ADDED;
                                case LEARNER -> Event.LEARNER_ADDED;
                                case REMOVE -> Event.MEMBER_REMOVED;
                                case LEAD -> Event.HANDED_OVER;
                            });
        }

        @Override
        public void failed(RequestFailure failure, String message) {
            world.trace("", () -> ledger + " fails " + change + ": " + message);
        }
    }
}
