package dev.earshot.experiments.stall;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far a run got through the good rounds of one termination claim. An attempt begins with each phase, and ends with
 * the first round that is not good.
 *
 * @param <P> the processes
 */
final class GoodRoundTracker<P extends RoundProcess<?, ?>> {
    /** A round that ended an attempt, and the conditions that were false in it. */
    private record Miss(int round, Set<String> unmet) {}

    private final Protocol<P> protocol;
    private final GoodPhases<P> phases;
    private final RunRecord record;
    private final List<GoodPhases.Link<P>> links;
    /** The good round that the longest attempts did not get, and where they ended. */
    private int furthest = -1;

    private final List<Miss> misses = new ArrayList<>();
    private final int looked;
    private int starts;
    private int completedIn = -1;

    /** @param rounds how many all undecided processes have closed; later ones did not happen for some of them */
    GoodRoundTracker(Protocol<P> protocol, GoodPhases<P> phases, RunRecord record, int rounds) {
        this.protocol = protocol;
        this.phases = phases;
        this.record = record;
        this.links = phases.links();
        this.looked = rounds;
        Schedule schedule = record.toSchedule();
        Lockstep<P> run = schedule.start(protocol);
        List<Integer> attempts = new ArrayList<>();
        for (HeardOfSets heard : schedule.rounds().subList(0, rounds)) {
            if (protocol.roundOrder().startsPhase(run.round()) && GoodPhaseWatch.canStart(phases, run)) {
                starts++;
                attempts.add(0);
            }
            run.step(heard);
            attempts = continued(attempts, run);
        }
    }

    private List<Integer> continued(List<Integer> attempts, Lockstep<P> run) {
        List<Integer> still = new ArrayList<>();
        for (int link : attempts) {
            Set<String> unmet = links.get(link).conditions().stream()
                    .filter(it -> !it.allows(run.before()))
                    .map(Assumption::name)
                    .collect(Collectors.toSet());
            if (!unmet.isEmpty()) {
                missed(link, new Miss(run.round() - 1, unmet));
            } else if (link + 1 < links.size()) {
                still.add(link + 1);
            } else if (completedIn < 0) {
                completedIn = run.round();
            }
        }
        return still;
    }

    private void missed(int link, Miss miss) {
        if (link > furthest) {
            furthest = link;
            misses.clear();
        }
        if (link == furthest) {
            misses.add(miss);
        }
    }

    /** One or two sentences for people. Rounds count from 1, as in tables. */
    List<String> lines() {
        String name = '"' + phases.name() + "\": ";
        if (completedIn >= 0) {
            return List.of(name + "its good rounds ended with round " + completedIn + ", and promise only \""
                    + links.get(links.size() - 1).reached() + "\" of the processes that took part in them");
        } else if (starts == 0 && phases.start().isPresent() && looked > 0) {
            return List.of(name + "no phase began with \""
                    + phases.start().get().name() + "\", from which its good rounds start");
        } else if (misses.isEmpty()) {
            return List.of(name + "not every process closed as many rounds as it has good ones");
        }
        String round = protocol.roundName(misses.get(0).round());
        return List.of(
                name + "good round " + (furthest + 1) + " of " + links.size() + ", " + round + ", never came: "
                        + unmet() + " in "
                        + (misses.size() == 1 ? "the one round" : "any of the " + misses.size() + " rounds")
                        + " that could have been it",
                "in those rounds, " + closings());
    }

    private String unmet() {
        List<String> all =
                links.get(furthest).conditions().stream().map(Assumption::name).toList();
        List<String> never = all.stream()
                .filter(name -> misses.stream().allMatch(it -> it.unmet().contains(name)))
                .toList();
        return '"' + String.join("\" and \"", never.isEmpty() ? all : never) + "\" did not hold"
                + (never.isEmpty() ? " together" : "");
    }

    private String closings() {
        List<RunRecord.Closed> closed = misses.stream()
                .flatMap(miss -> record.processes().stream()
                        .filter(it -> miss.round() < it.rounds().size())
                        .map(it -> it.rounds().get(miss.round())))
                .toList();
        IntSummaryStatistics heard =
                closed.stream().mapToInt(it -> it.heardOf().size()).summaryStatistics();
        return "processes heard " + heard.getMin() + (heard.getMin() == heard.getMax() ? "" : " to " + heard.getMax())
                + " of " + record.n() + "; they closed " + count(closed, Cause.ENOUGH) + " times with enough heard, "
                + count(closed, Cause.TIMEOUT) + " by timeout, " + count(closed, Cause.CATCH_UP) + " to catch up";
    }

    private static long count(List<RunRecord.Closed> closed, Cause cause) {
        return closed.stream().filter(it -> it.cause() == cause).count();
    }
}
