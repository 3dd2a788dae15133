package dev.earshot.cli.run;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Schedule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code replay} that change the schedule before it is executed. */
@NullMarked
final class ReplayEditOptions {
    private static final int MOST_ADDED = 10_000;
    private static final Pattern HEARING = Pattern.compile("([^:]*):([^=+-]*)([+-]?)=(.*)");

    @Option(names = "--cut", paramLabel = "ROUND", description = "Drop the rounds after this one; 0 drops all.")
    @Nullable
    Integer cut;

    @Option(
            names = "--add",
            paramLabel = "ROUNDS",
            description = "Then add this many rounds in which all hear all, at most " + MOST_ADDED + ".")
    @Nullable
    Integer added;

    @Option(
            names = "--hear",
            paramLabel = "ROUNDS:WHO=WHOM",
            description = "Then change who hears whom, in the order given: 3:p0=p0,p2 sets a heard-of set, 3..5:all-=p1"
                    + " takes a process out of some, and += puts one in.")
    List<String> hearings = new ArrayList<>();

    /** Whether any was given. */
    boolean any() {
        return cut != null || added != null || !hearings.isEmpty();
    }

    /**
     * The edited schedule.
     *
     * @throws dev.earshot.cli.console.InputException if an edit is malformed, or names what the run does not have
     */
    Schedule applied(Schedule recorded) {
        Schedule schedule = cut == null ? recorded : cut(recorded, cut);
        if (added != null || !hearings.isEmpty()) {
            // the changed run did not occur, so nobody has stopped in it
            schedule = schedule.unobserved();
        }
        if (added != null) {
            if (added < 0 || added > MOST_ADDED) {
                throw new ReplayRange("--add " + added, schedule)
                        .refused("0 to " + MOST_ADDED + " rounds can be added");
            }
            schedule = schedule.then(Collections.nCopies(added, HeardOfSets.complete(schedule.n()))
                    .toArray(HeardOfSets[]::new));
        }
        for (String hearing : hearings) {
            schedule = hear(schedule, hearing);
        }
        return schedule;
    }

    private static Schedule cut(Schedule schedule, int round) {
        ReplayRange range = new ReplayRange("--cut " + round, schedule);
        long kept = round == 0 ? 0 : (long) round - range.before();
        if (kept < 0 || kept > schedule.rounds().size()) {
            throw range.refused(range.extent() + "; name one of them, or 0 to drop all");
        }
        return schedule.first((int) kept);
    }

    private static Schedule hear(Schedule schedule, String edit) {
        ReplayRange range = new ReplayRange("--hear " + edit, schedule);
        Matcher parts = HEARING.matcher(edit);
        if (!parts.matches()) {
            throw range.refused("write ROUNDS:WHO=WHOM, as in 3:p0=p0,p2 or 3..5:all-=p1");
        }
        ReplayRange.Rounds rounds = range.rounds(parts.group(1), "; --add adds rounds");
        PidSet receivers = range.processes(parts.group(2));
        PidSet senders = range.processes(parts.group(4));
        List<HeardOfSets> changed = new ArrayList<>(schedule.rounds());
        for (int r = rounds.first(); r <= rounds.last(); r++) {
            for (Pid p : receivers) {
                PidSet heard = switch (parts.group(3)) {
                    case "+" -> changed.get(r).of(p).or(senders);
                    case "-" -> changed.get(r).of(p).minus(senders);
                    default -> senders;
                };
                changed.set(r, changed.get(r).with(p, heard));
            }
        }
        return schedule.withRounds(changed);
    }
}
