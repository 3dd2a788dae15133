package dev.earshot.log.simulation;

import dev.earshot.log.data.Change;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Limits;
import dev.earshot.log.data.Seat;
import dev.earshot.log.ports.Position;
import dev.earshot.log.session.Failure;
import dev.earshot.log.session.Request;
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

    final Ledger ledger;
    private final World world;
    private final List<Order> open = new ArrayList<>();
    private List<Seat> settled = List.of();
    private Position view = new Position(null, -1, 0, 0, 0, 0, List.of(), null);

    Operator(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
    }

    /** The most advanced position that it has seen at any member. */
    Position view() {
        for (Machine machine : world.machines) {
            Member member = machine.member();
            if (member != null) {
                Position position = member.replica(ledger).position();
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
        Position seen = view();
        List<Seat> seats = seatsOf(seen);
        if ((seats.equals(settled) && open.isEmpty()) || seen.slot() < ledger.lastChange() + Limits.WINDOW - 1) {
            return;
        }
        List<Member> holders = new ArrayList<>();
        for (Seat seat : seats) {
            Machine machine = world.machine(seat.name());
            Member member = machine.member();
            if (seat.role() == Seat.Role.VOTER && seat.disk() == machine.disk()) {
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

    private static List<Seat> seatsOf(Position position) {
        return position.members().stream().map(Position.Member::seat).toList();
    }

    List<Seat> seats() {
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

    void change(Change.Kind kind, Machine machine) {
        Member at = (world.oneIn(3) ? leader() : world.anyOf(world.machines)).member();
        Change change = new Change(kind, machine.name, kind == Change.Kind.LEAD ? "" : machine.address());
        if (at == null || (kind != Change.Kind.LEAD && !mayOrder(change))) {
            return;
        }
        Order order = new Order(change);
        if (kind != Change.Kind.LEAD) {
            open.add(order);
        }
        world.trace(at.name(), () -> ledger + " is asked for " + change);
        at.run(() -> at.replica(ledger).submit(order));
    }

    private boolean mayOrder(Change change) {
        return !seats().isEmpty() && open.size() < MOST_OPEN_CHANGES && keepsQuorum(null, change);
    }

    private boolean keepsQuorum(@Nullable Machine lost, @Nullable Change next) {
        view();
        List<Seat> seats = settled;
        List<Change> changes = new ArrayList<>();
        open.forEach(order -> changes.add(order.change));
        if (next != null) {
            changes.add(next);
        }
        int intact = 0;
        int broken = 0;
        for (Machine machine : world.machines) {
            Seat seat = seats.stream()
                    .filter(each -> each.name().equals(machine.name))
                    .findAny()
                    .orElse(new Seat(machine.name, "", 0, Seat.Role.LEARNER));
            boolean mayVote = seat.role() != Seat.Role.LEARNER;
            boolean mayLeave = false;
            for (Change change : changes) {
                if (change.name().equals(machine.name)) {
                    mayVote |= change.kind() == Change.Kind.VOTER;
                    mayLeave |= change.kind() != Change.Kind.VOTER;
                }
            }
            boolean holdsSeat = seat.role() == Seat.Role.VOTER && seat.disk() == machine.disk();
            if (machine.equals(lost) || (!holdsSeat && (seat.role() == Seat.Role.VOTER || machine.hasLostDisk()))) {
                broken += mayVote ? 1 : 0;
            } else if (holdsSeat && !mayLeave) {
                intact++;
            }
        }
        return !seats.isEmpty()
                && ((lost == null && broken == 0) || world.scenario.algorithm().isQuorum(intact, intact + broken));
    }

    private final class Order implements Request {
        private final Change change;
        private long index = Long.MAX_VALUE;

        Order(Change change) {
            this.change = change;
        }

        @Override
        public byte[] command() {
            return change.bytes();
        }

        @Override
        public Chunk.Kind kind() {
            return Chunk.Kind.CHANGE;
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
        public void failed(Failure failure, String message) {
            world.trace("", () -> ledger + " fails " + change + ": " + message);
        }
    }
}
