package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.protocols.simulation.Violation.Check;
import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Ends all faults, and checks that the group then heals and decides within the bounds. */
final class ProgressOracle {
    /** From the last start of a member, or the end of the faults, until all hear all. */
    static final long LINKING = 3 * SECOND;
    /** From then until each member has each result that is owed, if no instance is open. */
    static final long DECIDING = 30 * SECOND;
    /** More for each open instance: a full member lets an instance wait for 2 s before it gives way. */
    static final long PER_INSTANCE = 4 * SECOND;

    /**
     * More for Ben-Or, whose coins may disagree for any number of phases. Without one member a phase takes two timeouts
     * of at most 2 s, and the coins agree with a chance of at least 1/4: 100 phases fail once in 10^12 runs.
     */
    static final long FOR_COINS = 400 * SECOND;

    private static final long RETRY = 250 * MILLISECOND;

    private record Debt(int member, Name name) {}

    private final World world;
    private final Set<Debt> debts = new LinkedHashSet<>();
    /** By member: the proposals that have met BUSY, and whether each is new. */
    private final List<TreeMap<Name, Boolean>> rejected = new ArrayList<>();

    private Host silent;

    ProgressOracle(World world) {
        this.world = world;
        world.hosts.forEach(host -> rejected.add(new TreeMap<>()));
    }

    void check() {
        world.transcript.say(() -> "all faults end");
        world.network.heal();
        world.clients.stop();
        for (Host host : world.hosts) {
            host.disk.repair();
            host.pauseUntil(world.agenda.now());
        }
        world.operator.calm();
        awaitLinks();
        if (!world.operator.isFinished()) {
            awaitResults();
            if (world.dice.oneIn(4)) {
                awaitResultWithoutOne();
            }
        }
    }

    private void awaitLinks() {
        Operator operator = world.operator;
        for (Host late = unlinked(); late != null && !operator.isFinished(); late = unlinked()) {
            if (!world.agenda.step(operator.lastStart() + LINKING)) {
                String after = " " + Transcript.duration(LINKING) + " after the faults and the last start";
                throw operator.isStale(late.index)
                        ? new Violation(Check.STALE_JOURNAL, "p" + late.index + " still runs" + after)
                        : new Violation(
                                Check.LINKING, "p" + late.index + " does not hear all" + after + ": " + late.status());
            }
        }
        world.coverage.linking =
                Math.max(world.coverage.linking, 100 * (world.agenda.now() - operator.lastStart()) / LINKING);
    }

    /** A member with a stale journal, or else one that does not hear all; null if there is none. */
    private Host unlinked() {
        Host late = null;
        for (Host host : world.hosts) {
            if (world.operator.isStale(host.index)) {
                return host;
            }
            late = late != null || host.isLinkedSince(world.operator.lastStart()) ? late : host;
        }
        return late;
    }

    /** Clients propose each open instance again to all, and a new one. They repeat a proposal that meets BUSY. */
    private void awaitResults() {
        long bound = DECIDING;
        world.transcript.say(() -> "all are linked");
        for (History history : List.copyOf(world.safety.histories())) {
            if (Integer.bitCount(history.told) < world.n) {
                proposeToAll(history.name, false);
                bound += PER_INSTANCE;
            }
        }
        proposeToAll(world.dice.oneIn(2) ? world.clients.nextInstance() : afterHighest(), true);
        retryNowAndThen();
        awaitDebts(bound);
    }

    /** One member falls silent, and the others go on. They may be full of instances that need it, unless all are idle. */
    private void awaitResultWithoutOne() {
        // a round that waits for all ends by timeout, and may then always be too late for the next
        if (!world.scenario.algorithm().toleratesACrash(world.n)
                || !world.scenario.policy().closing().equals(Closing.ENOUGH)
                || world.hosts.stream().anyMatch(host -> host.status().undecided() > 0)
                || rejected.stream().anyMatch(it -> !it.isEmpty())) {
            return;
        }
        silent = world.dice.among(world.hosts);
        silent.say("falls silent");
        silent.pauseUntil(world.agenda.now() + 2 * (DECIDING + FOR_COINS));
        proposeToAll(afterHighest(), true);
        awaitDebts(DECIDING);
        world.count(Path.DECIDED_WITHOUT_A_MEMBER);
    }

    private void awaitDebts(long usual) {
        long bound = usual + (world.scenario.algorithm() == Algorithm.BEN_OR ? FOR_COINS : 0);
        long begin = world.agenda.now();
        while (!debts.isEmpty()) {
            if (!world.agenda.step(begin + bound)) {
                Debt debt = debts.iterator().next();
                throw new Violation(
                        Check.PROGRESS,
                        "p" + debt.member() + " has no result for " + debt.name() + " after "
                                + Transcript.duration(bound));
            }
        }
        world.coverage.deciding = Math.max(world.coverage.deciding, 100 * (world.agenda.now() - begin) / bound);
    }

    /** The instance that a client picks which asks the members how far they are. */
    private Name afterHighest() {
        long highest = world.hosts.stream()
                .mapToLong(host -> host.status().highest())
                .max()
                .orElseThrow();
        if (highest >= Wire.LAST_INSTANCE) {
            throw new Violation(
                    Check.PROGRESS, "no number is left above " + highest + ", which status names as the highest");
        }
        long number = highest + 1;
        // an earlier proposal may have reached nobody, or only a member that has lost it
        while (isProposed(number)) {
            number++;
        }
        return world.clients.named(number);
    }

    private boolean isProposed(long number) {
        return world.clients.proposed().stream().anyMatch(name -> name.number() == number);
    }

    private void proposeToAll(Name name, boolean isNew) {
        for (Host host : world.hosts) {
            if (host != silent) {
                Debt debt = new Debt(host.index, name);
                debts.add(debt);
                propose(debt, isNew);
            }
        }
    }

    private void propose(Debt debt, boolean isNew) {
        world.clients.propose(world.hosts.get(debt.member()), debt.name(), reply -> {
            if (reply.kind() == Reply.Kind.BUSY) {
                rejected.get(debt.member()).put(debt.name(), isNew);
                return;
            }
            world.agenda.after(0, () -> retry(debt.member()));
            if (!reply.isResult()) {
                // the excuse may come to light only when the turn has ended
                world.agenda.after(0, () -> absent(debt, isNew));
            } else if (debts.remove(debt)) {
                world.count(isNew ? Path.NEW_PROPOSAL_DECIDED_IN_CALM : Path.OLD_PROPOSAL_DECIDED_IN_CALM);
            }
        });
    }

    /** Repeats the lowest proposal that has met BUSY there. */
    private void retry(int member) {
        Map.Entry<Name, Boolean> lowest = rejected.get(member).pollFirstEntry();
        if (lowest != null) {
            propose(new Debt(member, lowest.getKey()), lowest.getValue());
        }
    }

    private void retryNowAndThen() {
        world.agenda.after(RETRY, () -> {
            world.hosts.forEach(host -> retry(host.index));
            retryNowAndThen();
        });
    }

    /** Without this member the others may not decide. A new proposal is then owed under the next number. */
    private void absent(Debt debt, boolean isNew) {
        if (!world.safety.mayBeAbsent(debt.name())) {
            throw new Violation(Check.PROGRESS, "p" + debt.member() + " takes no part in " + debt.name());
        }
        if (debts.removeIf(it -> it.name().equals(debt.name())) && isNew) {
            proposeToAll(afterHighest(), true);
        }
    }
}
