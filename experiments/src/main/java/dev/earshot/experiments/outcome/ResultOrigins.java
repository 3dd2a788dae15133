package dev.earshot.experiments.outcome;

import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.monitor.UnfinishedRun;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * How the processes of some instances came by their results: each computed its own, or was told that of another.
 *
 * @param computed how many results processes computed themselves
 * @param told how many they were told
 * @param computedBy the processes that computed at least one
 * @param toldTo the processes that were told at least one
 * @param fellBack how many of the instances fell back to timed rounds, at some process
 * @param overridden in how many of the instances some process did not wait as its policy said; these include the
 *     instances that fell back
 * @param sidelined which members were sidelined, and in how many of the overridden instances
 * @param runsWithoutOverrides how many runs are missing from {@code overridden}; these include the uncounted runs
 * @param uncountedRuns how many runs are missing from these figures, because the release that stored them kept none, or an
 *     instance left no record
 */
@NullMarked
public record ResultOrigins(
        long computed,
        long told,
        PidSet computedBy,
        PidSet toldTo,
        long fellBack,
        long overridden,
        SidelinedCount sidelined,
        long runsWithoutOverrides,
        long uncountedRuns) {
    /** Of no results. */
    public static final ResultOrigins NONE =
            new ResultOrigins(0, 0, PidSet.empty(), PidSet.empty(), 0, 0, SidelinedCount.NONE, 0, 0);

    /** Of one run that does not say where its results came from. */
    public static final ResultOrigins UNCOUNTED_RUN =
            new ResultOrigins(0, 0, PidSet.empty(), PidSet.empty(), 0, 0, SidelinedCount.NONE, 1, 1);

    /** Those of a simulated instance so far. */
    public static ResultOrigins of(Episode<?> episode) {
        ResultOrigins origins = NONE.withHelp(episode.help()).withSidelined(episode.sidelined());
        for (Pid p : PidSet.all(episode.inputs().size())) {
            Optional<Episode.Result> result = episode.result(p.index());
            if (result.isPresent()) {
                origins = result.get().learnedFrom() < 0 ? origins.withComputed(p) : origins.withTold(p);
            }
        }
        return origins;
    }

    /** Those of an instance in real time, without the results of {@linkplain #ofUnknownOrigin unknown origin}. */
    public static ResultOrigins of(Decisions<?> decisions) {
        ResultOrigins origins = NONE.withHelp(decisions.help()).withSidelined(decisions.sidelined());
        for (Pid p : PidSet.all(decisions.outcomes().size()).minus(ofUnknownOrigin(decisions))) {
            if (decisions.of(p).value().isPresent()) {
                origins = hasComputed(decisions, p) ? origins.withComputed(p) : origins.withTold(p);
            }
        }
        return origins;
    }

    /** Those of an instance in real time that was under way when its group stopped. */
    public static ResultOrigins of(UnfinishedRun run) {
        ResultOrigins origins = NONE.withHelp(run.help()).withSidelined(run.sidelined());
        for (Pid p : PidSet.all(run.record().n())) {
            RunRecord.OfProcess process = run.record().processes().get(p.index());
            if (process.output().isPresent()) {
                origins = origins.withComputed(p);
            } else if (process.end().equals(Optional.of(End.LEARNED))) {
                origins = origins.withTold(p);
            }
        }
        return origins;
    }

    /**
     * The members that answered with a result that they remembered from before. A member does not remember how it came
     * by a result, so only the record of a run can tell.
     */
    public static PidSet ofUnknownOrigin(Decisions<?> decisions) {
        return decisions.record().isPresent()
                ? PidSet.empty()
                : PidSet.of(PidSet.all(decisions.outcomes().size()).stream()
                        .filter(p -> remembers(decisions, p))
                        .toArray(Pid[]::new));
    }

    private static boolean remembers(Decisions<?> decisions, Pid p) {
        return decisions.of(p).learnedFrom().equals(Optional.of(p));
    }

    private static boolean hasComputed(Decisions<?> decisions, Pid p) {
        return remembers(decisions, p)
                ? decisions
                        .record()
                        .orElseThrow()
                        .processes()
                        .get(p.index())
                        .output()
                        .isPresent()
                : decisions.of(p).learnedFrom().isEmpty();
    }

    /** With a further result, which this process computed. */
    public ResultOrigins withComputed(Pid p) {
        return new ResultOrigins(
                computed + 1,
                told,
                computedBy.with(p),
                toldTo,
                fellBack,
                overridden,
                sidelined,
                runsWithoutOverrides,
                uncountedRuns);
    }

    /** With a further result, which this process was told. */
    public ResultOrigins withTold(Pid p) {
        return new ResultOrigins(
                computed,
                told + 1,
                computedBy,
                toldTo.with(p),
                fellBack,
                overridden,
                sidelined,
                runsWithoutOverrides,
                uncountedRuns);
    }

    /** With a further instance, in which these rules overrode the policy. */
    public ResultOrigins withHelp(Set<RuntimeRule> rules) {
        if (rules.isEmpty()) {
            return this;
        }
        long fallbacks = fellBack + (rules.contains(RuntimeRule.FALLBACK) ? 1 : 0);
        return new ResultOrigins(
                computed,
                told,
                computedBy,
                toldTo,
                fallbacks,
                overridden + 1,
                sidelined,
                runsWithoutOverrides,
                uncountedRuns);
    }

    /** With a further instance, which sidelined these members. It is {@linkplain #withHelp counted as help} separately. */
    public ResultOrigins withSidelined(PidSet members) {
        if (members.isEmpty()) {
            return this;
        }
        SidelinedCount sum = sidelined.plus(new SidelinedCount(members, 1));
        return new ResultOrigins(
                computed, told, computedBy, toldTo, fellBack, overridden, sum, runsWithoutOverrides, uncountedRuns);
    }

    /** Those of one run, as release 0.7.0 stored them. */
    public ResultOrigins withoutOverrides() {
        return new ResultOrigins(computed, told, computedBy, toldTo, fellBack, 0, sidelined, 1, uncountedRuns);
    }

    /** Whether these are the figures of a stored run, as far as it has them. */
    public boolean repeats(ResultOrigins stored) {
        return !stored.isComplete() || stored.equals(stored.countsOverrides() ? this : withoutOverrides());
    }

    /** Whether every run counted its overridden instances. */
    public boolean countsOverrides() {
        return runsWithoutOverrides == 0;
    }

    /** Those of both. */
    public ResultOrigins plus(ResultOrigins other) {
        return new ResultOrigins(
                computed + other.computed,
                told + other.told,
                computedBy.or(other.computedBy),
                toldTo.or(other.toldTo),
                fellBack + other.fellBack,
                overridden + other.overridden,
                sidelined.plus(other.sidelined),
                runsWithoutOverrides + other.runsWithoutOverrides,
                uncountedRuns + other.uncountedRuns);
    }

    /** Whether every run counted its results and fallbacks. */
    public boolean isComplete() {
        return uncountedRuns == 0;
    }

    /** The processes that were told results and computed none. Nobody, if an uncounted run may show otherwise. */
    public PidSet onlyTold() {
        return isComplete() ? toldTo.minus(computedBy) : PidSet.empty();
    }
}
