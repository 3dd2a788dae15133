package dev.earshot.experiments.stall;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.PerLinkDelay;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.notation.UserClass;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.runtime.progress.LiveSets;
import dev.earshot.runtime.progress.ProgressRules;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Telling;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Why a run left a live process without a result. */
public final class StallDiagnosis {
    /** After so many timeouts in a row, every policy is at its cap. */
    private static final int MANY = 1 << 20;

    /** The median delay of a link is taken from so many draws. */
    private static final int DRAWS = 15;

    /** In a larger group, this many processes are looked at. */
    private static final int FEW = 32;

    private StallDiagnosis() {}

    /** The processes that had not crashed at the end of a simulated run. */
    public static PidSet live(RunRecord record) {
        Set<End> gone = EnumSet.of(End.CRASHED, End.DOWN, End.BARRED);
        return PidSet.of(PidSet.all(record.n()).stream()
                .filter(p -> record.processes()
                        .get(p.index())
                        .end()
                        .filter(gone::contains)
                        .isEmpty())
                .toArray(Pid[]::new));
    }

    /**
     * Sentences for people: where processes stood, which good round they missed, and what could help.
     *
     * @param live the processes that took part until the end
     */
    public static <P extends RoundProcess<?, ?>> List<String> of(
            Protocol<P> protocol, Setting setting, RunRecord record, PidSet live) {
        SortedMap<Integer, PidSet> byRound = new TreeMap<>();
        for (Pid p : live) {
            RunRecord.OfProcess it = record.processes().get(p.index());
            if (lacksResult(it)) {
                byRound.merge(it.rounds().size(), PidSet.of(p), PidSet::or);
            }
        }
        if (byRound.isEmpty()) {
            return List.of("each process that lacks a result was down at the end");
        }
        List<String> lines = new ArrayList<>(List.of(positions(protocol, byRound)));
        try {
            protocol.spec()
                    .terminations()
                    .forEach(it ->
                            lines.addAll(new GoodRoundTracker<>(protocol, it, record, byRound.firstKey()).lines()));
        } catch (StepException e) {
            lines.add("its good rounds could not be looked for: " + e.getMessage());
        }
        PidSet down = PidSet.all(record.n()).minus(live);
        boolean hasRestartedInVain = hasRestartedWithoutJournal(setting, down);
        if (!down.isEmpty()) {
            lines.add(Outage.names(down) + " had crashed"
                    + (hasRestartedInVain
                            ? "; a process that restarts without a journal cannot rejoin the instance"
                            : ""));
        }
        if (!new PerfectRoundsCheck<>(protocol, setting.parameters().rules().has(RuntimeRule.TELLING))
                .wouldFinish(record, live)) {
            lines.add(
                    hasRestartedInVain
                            ? "the others cannot decide alone; to let a process resume after its restart, add --journal 0ms"
                            : "the algorithm itself seems to block: " + PerfectRoundsCheck.PHASES * (record.n() + 1)
                                    + " more phases in which "
                                    + Outage.names(live) + " can hear all live processes would give no result either"
                                    + (live.size() < record.n() ? "; verify says how many crashes it tolerates" : ""));
            notTold(protocol.telling(), record).ifPresent(lines::add);
            return lines;
        }
        List<String> causes = Stream.of(
                        leftBehind(setting, record, byRound),
                        heldBack(setting, record, live),
                        slowLink(setting, live),
                        givenUp(setting),
                        faults(setting))
                .flatMap(Optional::stream)
                .toList();
        lines.addAll(causes);
        if (causes.isEmpty()) {
            lines.add("timed rounds would give a result, and begin after ten timeouts; try a longer --limit, and"
                    + " see whether verify warns of an enough() that closes too early");
        }
        return lines;
    }

    /** The author has not chosen this, and may expect a process that lags to learn the result. */
    private static Optional<String> notTold(Telling<?> telling, RunRecord record) {
        boolean couldBeTold = telling.isPossible()
                && !telling.isStated()
                && !record.processes().stream().allMatch(StallDiagnosis::lacksResult);
        return couldBeTold
                ? telling.harm()
                        .map(harm -> "no decision is forwarded, since that would break \"" + harm.claim()
                                + "\" (docs/reference/model.md)")
                : Optional.empty();
    }

    private static Optional<String> leftBehind(Setting setting, RunRecord record, SortedMap<Integer, PidSet> byRound) {
        int lag = record.rounds() - byRound.firstKey();
        return setting.protocol().spec().enforced().isEmpty()
                        || lag < setting.parameters().policy().repeat()
                ? Optional.empty()
                : Optional.of("others are " + lag
                        + " rounds ahead; if a longer --limit does not let the rest catch up, they have"
                        + " forgotten messages that it must wait for (docs/reference/rounds.md)");
    }

    /** A crashed process was last heard of in its last round, or in the one before. */
    private static Optional<String> heldBack(Setting setting, RunRecord record, PidSet live) {
        int repeat = setting.parameters().policy().repeat();
        boolean isFarAhead = PidSet.all(record.n()).minus(live).stream()
                .map(p -> record.processes().get(p.index()))
                .anyMatch(it -> lacksResult(it) && record.rounds() - it.rounds().size() >= repeat - 2);
        return setting.protocol().spec().enforced().isPresent()
                        && isFarAhead
                        && !new LiveSets(setting.protocol(), record.n()).areEnough(live)
                ? Optional.of("the live processes are too few, so they wait " + repeat
                        + " rounds ahead of a crashed one, which might need their messages; going on takes a majority,"
                        + " or enough for the good rounds of a termination claim (docs/reference/rounds.md)")
                : Optional.empty();
    }

    private static boolean hasRestartedWithoutJournal(Setting setting, PidSet down) {
        return setting.parameters().sync().isEmpty()
                && setting.parameters().draw(0).incidents().stream()
                        .anyMatch(it -> it instanceof Incident.Restart restart && down.contains(restart.process()));
    }

    private static Optional<String> faults(Setting setting) {
        return given(
                        setting,
                        Key.LOSS,
                        Key.LATER_LOSS,
                        Key.PARTITION,
                        Key.PAUSE,
                        Key.ADVERSARY,
                        Key.BANDWIDTH,
                        Key.COMPUTE)
                .map(it ->
                        "rounds in which all live processes hear each other would give a result, but are promised only"
                                + " once no message is lost or late; if the faults of " + it
                                + " end, try a longer --limit");
    }

    /** Those of the keys that do not have their default, as options. */
    private static Optional<String> given(Setting setting, Key... keys) {
        return Stream.of(keys)
                .filter(key -> !key.byDefault().equals(setting.texts().get(key)))
                .map(key -> "--" + key.word() + " " + setting.texts().get(key))
                .reduce((one, other) -> one + " and " + other);
    }

    private static boolean lacksResult(RunRecord.OfProcess it) {
        return it.output().isEmpty() && !it.end().equals(Optional.of(End.LEARNED));
    }

    private static String positions(Protocol<?> protocol, Map<Integer, PidSet> byRound) {
        String enforced = protocol.spec()
                .enforced()
                .map(it -> "; a round stays open until \"" + it.name() + "\" holds")
                .orElse("");
        return byRound.entrySet().stream()
                .limit(FEW)
                .map(it -> Outage.names(it.getValue()) + " in round " + (it.getKey() + 1) + " ("
                        + protocol.roundName(it.getKey()) + ")")
                .collect(Collectors.joining(", ", "it ended with ", enforced));
    }

    private static Optional<String> slowLink(Setting setting, PidSet live) {
        Parameters it = setting.parameters();
        if (UserClass.isNamedBy(setting.texts().getOrDefault(Key.TIMEOUT, ""))
                || !Key.LATER_DELAY.byDefault().equals(setting.texts().get(Key.LATER_DELAY))) {
            return Optional.empty();
        }
        Timeouts timeouts =
                it.policy().timeouts().forProcess(it.n(), it.protocol().rounds().size());
        // a synchronous algorithm does not back off
        boolean isFirst = ProgressRules.of(it.protocol(), it.n(), it.policy()).timing() == ProgressRules.Timing.ALWAYS;
        long largest = timeouts.nanos(0, isFirst ? 0 : MANY);
        List<Pid> some = live.stream().limit(FEW).toList();
        for (Pid from : some) {
            for (Pid to : some) {
                Delay link = it.network().links().between(from.index(), to.index());
                long delay = from.equals(to) || link instanceof PerLinkDelay ? 0 : median(link);
                if (delay >= largest / 2) {
                    return Optional.of("messages from " + from + " to " + to + " take about " + millis(delay)
                            + ", and the " + (isFirst ? "first" : "largest") + " timeout is " + millis(largest)
                            + "; progress needs more than twice the delay, so raise --timeout");
                }
            }
        }
        return Optional.empty();
    }

    private static long median(Delay delay) {
        SplittableRandom random = new SplittableRandom(0);
        return LongStream.generate(() -> delay.nanos(random))
                .limit(DRAWS)
                .sorted()
                .toArray()[DRAWS / 2];
    }

    private static String millis(long nanos) {
        return Outage.time(nanos < 10_000_000 ? nanos / 1_000 * 1_000 : nanos / 1_000_000 * 1_000_000);
    }

    private static Optional<String> givenUp(Setting setting) {
        Parameters it = setting.parameters();
        Optional<String> options = Optional.empty();
        if (ProgressRules.of(it.protocol(), it.n(), it.policy()).timing() == ProgressRules.Timing.NEVER) {
            options = given(setting, Key.CLOSE, Key.CATCH_UP, Key.SYNCHRONISER, Key.RULES);
        } else if ("never".equals(setting.texts().get(Key.TIMEOUT))) {
            options = given(setting, Key.TIMEOUT);
        }
        return options.map(text -> "with " + text + ", there are no timed rounds to fall back on; try the default");
    }
}
