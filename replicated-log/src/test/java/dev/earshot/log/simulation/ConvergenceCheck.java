package dev.earshot.log.simulation;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.history.Call;
import dev.earshot.log.ports.ReplicaStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The end of each run: without faults, each member answers, all catch up and take their seats, and fall silent. */
final class ConvergenceCheck {
    private static final long LIMIT = 12 * Scenario.TIMEOUT;
    private static final long SILENCE = Scenario.TIMEOUT;

    private record Probe(Member member, LogOracle ledger) {}

    private final World world;
    private final Workload workload;
    /** Whether the member has answered a command and then a read. */
    private final Map<Probe, Boolean> probes = new HashMap<>();

    private @Nullable Machine down;

    ConvergenceCheck(World world, Workload workload) {
        this.world = world;
        this.workload = workload;
    }

    /** The others answer while this machine, which the logs can spare, stays down. */
    void runWithout(Machine machine) {
        boolean wasInService = machine.inService;
        machine.retire();
        down = machine;
        await(Check.PROGRESS, this::unsettled);
        world.count(Event.PROGRESS_WITHOUT_ONE);
        down = null;
        machine.inService = wasInService;
        machine.start();
    }

    void run() {
        await(Check.PROGRESS, () -> unsettled().or(workload::unfinished));
        await(Check.SILENCE, () -> noise().or(this::unsettled));
        for (Operator operator : world.operators) {
            LogOracle ledger = operator.ledger;
            for (ConfiguredMember seat : operator.seats()) {
                int applied = world.machine(seat.name()).member().state(ledger).applied();
                world.check(
                        applied == ledger.length() && applied >= ledger.acknowledged(),
                        Check.DURABILITY,
                        () -> seat.name() + " ends with " + applied + " of " + ledger.length() + " commands");
            }
            KeyValues last =
                    world.machine(operator.seats().get(0).name()).member().state(ledger);
            for (String key : Workload.KEYS) {
                ledger.history.ok(ledger.history.invoke(0, Call.read(key)), last.get(key));
            }
            ledger.checkHistory();
        }
        if (world.machines.stream().anyMatch(machine -> machine.member() != null && machine.hasTrimmed())) {
            world.count(Event.SEGMENT_DELETED);
        }
        world.run(0);
    }

    private void await(Check check, Supplier<Optional<String>> obstacle) {
        if (!world.runUntil(() -> obstacle.get().isEmpty(), LIMIT)) {
            world.violate(
                    check, obstacle.get().orElseThrow() + "; the last words were " + world.links.lastWords(), null);
            world.run(0);
        }
    }

    private Optional<String> unsettled() {
        Optional<String> first = Optional.empty();
        for (Operator operator : world.operators) {
            ReplicaStatus view = operator.view();
            if (view.members().isEmpty()) {
                return Optional.of(operator.ledger + " is not founded");
            }
            operator.ledger.outsiders.clear();
            operator.ledger.outsiders.addAll(world.machines);
            for (ReplicaStatus.Member each : view.members()) {
                operator.ledger.outsiders.remove(world.machine(each.seat().name()));
                String problem = tend(operator, each.seat(), view);
                if (problem != null && first.isEmpty()) {
                    first = Optional.of(
                            "in " + operator.ledger + ", " + each.seat().name() + " " + problem);
                }
            }
        }
        return first;
    }

    /** Does for a member what its operator would, and says what it still lacks. */
    private @Nullable String tend(Operator operator, ConfiguredMember seat, ReplicaStatus view) {
        Machine machine = world.machine(seat.name());
        Member member = machine.member();
        if (machine.equals(down)) {
            return null;
        }
        if (member == null) {
            machine.inService = true;
            machine.start();
            return "does not run";
        }
        ReplicaStatus position = member.replica(operator.ledger).position();
        if (!hasAnswered(new Probe(member, operator.ledger))) {
            return "does not answer";
        }
        if (seat.role() == ConfiguredMember.Role.JOINING
                || (seat.role() == ConfiguredMember.Role.VOTER && seat.disk() != machine.disk())) {
            return "has no seat";
        }
        if (position.leader() == null) {
            return "knows no leader";
        }
        return position.slot() == view.slot() ? null : "is at slot " + position.slot() + " of " + view.slot();
    }

    private boolean hasAnswered(Probe probe) {
        if (probes.putIfAbsent(probe, false) == null) {
            Consumer<Boolean> end = ok -> probes.compute(probe, (same, old) -> ok ? Boolean.TRUE : null);
            workload.write(probe.member, probe.ledger, ok -> {
                if (ok) {
                    workload.read(probe.member, probe.ledger, world.oneIn(2), end);
                } else {
                    end.accept(false);
                }
            });
        }
        return probes.get(probe);
    }

    private Optional<String> noise() {
        long silence = world.links.silence();
        if (silence < Scenario.TIMEOUT / 8) {
            // a late change of the members may need the operator
            unsettled();
        }
        return silence < SILENCE ? Optional.of("the members go on sending") : Optional.empty();
    }
}
