package dev.earshot.protocols.reported;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The bugs, each with a run that shows it. The last three were kept out of the tuning of the searches.
 *
 * <p>A phase of a script is its coordinator, a colon, and a word for each round. In {@code 01}, p0 and p1 hear each
 * other and the others hear nobody; in {@code 01>2}, p2 hears p0 and p1; {@code -} is silence. A leading {@code +} lets
 * the coordinator's coin show heads.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists cannot be changed
enum ReportedBug {
    OLD_TERM_COMMIT(OldTermCommit::new, List.of(0, 0, 0), "0: +01 - -", "2: +12 - -", "0: 01 01 01", "2: +12 12 12"),
    LONGEST_LOG(LongestLog::new, List.of(0, 0, 0), "0: +01 - -", "1: +12 12 12", "0: +02 02 02"),
    HEARTBEAT_COMMIT(HeartbeatCommit::new, List.of(0, 0, 0), "0: +01 - - -", "1: +12 12 12 01"),
    FORGOTTEN_VOTE(ForgottenVote::new, List.of(0, 0, 0), "0: 01 01 01", "2: 12 12"),
    SINGLE_BALLOT(
            SingleBallot::new, List.of(0, 1, 1), "0: 01 01 0 -", "1: 12 12 12 12", "0: 0 - - -", "0: 01 01 01 01"),
    STALE_PROMISE(StalePromise::new, List.of(0, 1, 1), "0: 1>0 - -", "1: 12 12 12", "0: 0 01 01"),
    SMALL_QUORUM(SmallQuorum::new, List.of(true, true, true, true, true), "0: 01234 01234 01234") {
        @Override
        Schedule withLies(Schedule run) {
            Schedule lying = lie(run, 0, false, 3, 4);
            return lie(lie(lying, 1, Optional.of(false), 3, 4), 2, Optional.of(false), 3, 4);
        }
    },
    MISSING_JUSTIFICATION(
            MissingJustification::new,
            List.of(true, true, true, true),
            "1: 0123 0123 0123 123>1",
            "0: 0123 0123 0123 123>2") {
        @Override
        Schedule withLies(Schedule run) {
            return lie(run, 4, new MissingJustification.Proposal(false, Optional.empty()), 1, 2, 3);
        }
    },
    STALE_TAIL(
            StaleTail::new,
            List.of(0, 0, 0),
            "0: +01 - -",
            "0: +01 - -",
            "0: +01 - -",
            "1: +12 12 -",
            "1: +12 01 01",
            "2: +02 02 02"),
    LAST_BETTER_LOG(LastBetterLog::new, List.of(0, 0, 0, 0, 0), "4: 234 - -", "0: 012 012 012", "3: 034 034 034"),
    UNRAISED_PROMISE(
            UnraisedPromise::new, List.of(0, 1, 1), "0: 01 01 - -", "1: 12 12 01 01", "0: - - 0 -", "2: 02 02 02 02"),
    DROPPED_LOCK(DroppedLock::new, List.of(0, 1, 1, 1), "0: 012 012 012 012>0", "1: - - - -", "2: 123 123 123 123"),
    REJECTION_AS_MATCH(
            RejectionAsMatch::new,
            List.of(0, 0, 0),
            "1: 12 - -",
            "1: 12 - -",
            "0: 02 - -",
            "0: 02 01 01",
            "0: 02 - -",
            "1: 12 01 01"),
    REUSED_BALLOT(
            ReusedBallot::new, List.of(0, 1, 1), "0: 01 01 0 -", "2: 02 02 2>0 +-", "2: 12 12 12 12", "0: 01 01 01 01"),
    QUEUED_VOTE(QueuedVote::new, List.of(0, 1, 1), "0: 01 01 - -", "1: 12 1>2 012 01", "2: 12 12 12 12");

    private final Function<Boolean, RoundProcess<?, ?>> maker;
    private final List<?> inputs;
    private final List<String> phases;

    ReportedBug(Function<Boolean, RoundProcess<?, ?>> maker, List<?> inputs, String... phases) {
        this.maker = maker;
        this.inputs = inputs;
        this.phases = List.of(phases);
    }

    Protocol<?> wrong() {
        return Protocol.of(() -> maker.apply(false));
    }

    Protocol<?> mended() {
        return Protocol.of(() -> maker.apply(true));
    }

    /** The size of the scripted run. */
    int n() {
        return inputs.size();
    }

    Schedule script() {
        List<Pid> coordinators = new ArrayList<>();
        List<RecordedCoins.Toss> coins = new ArrayList<>();
        List<HeardOfSets> rounds = new ArrayList<>();
        for (String phase : phases) {
            Pid coordinator = Pid.of(phase.charAt(0) - '0');
            coordinators.add(coordinator);
            for (String word : phase.substring("0: ".length()).split(" ", -1)) {
                coins.add(new RecordedCoins.Toss(rounds.size(), coordinator, word.startsWith("+")));
                rounds.add(round(word));
            }
        }
        return withLies(
                new Schedule(wrong().type().getName(), Map.of(), List.copyOf(inputs), coordinators, coins, rounds));
    }

    Schedule withLies(Schedule run) {
        return run;
    }

    /** The run in which p0 tells these receivers the message. */
    static Schedule lie(Schedule run, int round, Object message, int... receivers) {
        List<HeardOfSets.Altered> lies = Arrays.stream(receivers)
                .mapToObj(p -> new HeardOfSets.Altered(Pid.of(p), Pid.of(0), message))
                .toList();
        return run.withRound(round, run.rounds().get(round).altering(lies));
    }

    private HeardOfSets round(String word) {
        String[] sides = word.split(">", -1);
        HeardOfSets sets = HeardOfSets.silent(n());
        for (Pid receiver : named(sides[sides.length - 1])) {
            sets = sets.with(receiver, named(sides[0]));
        }
        return sets;
    }

    private static PidSet named(String digits) {
        return PidSet.of(digits.chars()
                .filter(Character::isDigit)
                .mapToObj(digit -> Pid.of(digit - '0'))
                .toArray(Pid[]::new));
    }
}
