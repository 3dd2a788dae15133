package dev.earshot.log.simulation;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.store.SimulatedVolume;
import dev.earshot.log.store.StoreInspection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Damage at rest and restored folders, in a group that has settled. No operator helps before a member refuses. */
final class StorageAccidents {
    private static final long TIMEOUT = Scenario.TIMEOUT;

    private final World world;
    private final Workload workload;
    private final List<Machine> voters;
    private final Machine target;
    private final Machine other;

    private StorageAccidents(World world, Workload workload, List<Machine> voters) {
        this.world = world;
        this.workload = workload;
        this.voters = voters;
        target = voters.get(0);
        other = voters.get(voters.size() - 1);
    }

    /** Gives some of the runs whose logs have the same voters an accident, and lets them settle again. */
    static void strike(World world, Workload workload) {
        List<Machine> voters = new ArrayList<>(voters(world, world.operators.get(0)));
        if (!world.scenario.durable()
                || !world.oneIn(world.scenario.brief() ? 16 : 3)
                || !world.operators.stream().allMatch(it -> voters(world, it).equals(voters))) {
            return;
        }
        Collections.rotate(voters, world.random.nextInt(voters.size()));
        StorageAccidents accidents = new StorageAccidents(world, workload, voters);
        switch (accidents.canSpareOne() ? world.random.nextInt(3) : 0) {
            case 0 -> accidents.damageRunning();
            case 1 -> accidents.damageStopped();
            default -> accidents.rollBack(world.oneIn(2) && world.observers == null);
        }
        new ConvergenceCheck(world, workload).run();
    }

    private static List<Machine> voters(World world, Operator operator) {
        return operator.seats().stream()
                .filter(seat -> seat.role() == ConfiguredMember.Role.VOTER)
                .map(seat -> world.machine(seat.name()))
                .toList();
    }

    private boolean canSpareOne() {
        return world.scenario.algorithm().isQuorum(voters.size() - 1, voters.size());
    }

    private boolean damage(String names) {
        List<String> files = target.volume().list().stream()
                .filter(name -> name.matches(names))
                .toList();
        if (files.isEmpty()) {
            return false;
        }
        String file = world.anyOf(files);
        world.trace(target.name, () -> "has damage in " + file);
        target.volume().damage(file);
        return true;
    }

    private void damageRunning() {
        damage("meta|segment.*|snapshot.*");
        if (canSpareOne() && world.oneIn(2)) {
            other.replaceDisk();
            other.start();
        }
        if (world.oneIn(2)) {
            workload.burst();
        }
        awaitRepair();
        new ConvergenceCheck(world, workload).run();
        // a deleted snapshot shows as a problem only once the store has listed it
        if (!problems().isEmpty()) {
            awaitRepair();
        }
        target.crash();
        world.count(Event.REPAIRED_FROM_MEMORY);
    }

    private void awaitRepair() {
        world.check(
                world.runUntil(() -> problems().isEmpty(), 12 * TIMEOUT),
                Check.DURABILITY,
                () -> target + " has not repaired " + problems());
    }

    private List<String> problems() {
        try {
            return new StoreInspection(target.volume()).problems();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The member goes down with open votes, or else the log needs its vote, because another member goes down. */
    private void damageStopped() {
        boolean isBusy = world.oneIn(2);
        if (isBusy) {
            workload.burst();
            world.run(world.between(Scenario.MILLI / 10, TIMEOUT / 8));
        }
        target.crash();
        if (damage("snapshot.*")) {
            if (!isBusy) {
                new ConvergenceCheck(world, workload).runWithout(other);
            }
            world.count(Event.REPAIRED_FROM_PEER);
        }
    }

    /** Nothing in an image shows its age, so the members that know stay up, or restart first. Its member may begin
     * a slot again before it is refused, which no replay of observed slots allows. */
    private void rollBack(boolean isImage) {
        if (world.oneIn(2)) {
            target.crash();
        }
        SimulatedVolume old = target.volume().copy(isImage);
        new ConvergenceCheck(world, workload).runWithout(other);
        other.crash();
        world.run(TIMEOUT / 2);
        target.rollBack(old);
        for (Machine witness : voters.subList(1, voters.size() - 1)) {
            if (!isImage) {
                witness.member().pause(4 * TIMEOUT);
            } else if (world.oneIn(2)) {
                witness.crash();
                witness.start();
                // it is not up, and sends no heartbeat, before it has opened its logs
                world.runUntil(() -> witness.member() != null, 2 * TIMEOUT);
            }
        }
        target.start();
        other.start();
        workload.watch(other, 3 * TIMEOUT);
        world.check(
                world.runUntil(() -> !target.volume().equals(old), 6 * TIMEOUT),
                Check.DURABILITY,
                () -> target + " runs with a folder that was rolled back");
        world.count(Event.ROLLBACK_REFUSED);
    }
}
