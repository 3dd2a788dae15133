package dev.earshot.cli.run;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Words;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Schedule;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the rounds and processes that an option of {@code replay} names. Rounds have the numbers of the table.
 *
 * @param option the option with its value, for errors
 */
@NullMarked
record ReplayRange(String option, Schedule schedule) {
    private static final Pattern ROUNDS = Pattern.compile("(\\d{1,10})(\\.\\.(\\d{1,10})?)?");
    private static final Pattern PROCESSES = Pattern.compile("p?(\\d{1,9})(?:\\.\\.p?(\\d{1,9}))?");

    /** Indices into the rounds of a schedule, both inclusive. */
    record Rounds(int first, int last) {}

    /** The number of rounds before the first of the schedule. */
    int before() {
        return schedule.start().map(Moment::round).orElse(0);
    }

    /**
     * Reads {@code 3}, {@code 3..5}, {@code 3..} or {@code all}.
     *
     * @param advice what to do about a round that the run does not have
     */
    Rounds rounds(String text, String advice) {
        int count = schedule.rounds().size();
        Matcher range = ROUNDS.matcher(text.strip().equals("all") ? (before() + 1) + ".." : text.strip());
        if (!range.matches()) {
            throw refused("'" + text + "' names no rounds; write 3, 3..5, 3.. or all");
        }
        long first = Long.parseLong(range.group(1));
        long last = range.group(3) != null
                ? Long.parseLong(range.group(3))
                : range.group(2) == null ? first : Math.max(first, before() + count);
        if (last < first) {
            throw refused("the range " + text + " is empty; write its first round first");
        }
        if (first <= before() || last > before() + count) {
            throw refused("there is no round " + (first <= before() ? first : last) + ", as " + extent()
                    + (first <= before() ? "" : advice));
        }
        return new Rounds((int) first - before() - 1, (int) last - before() - 1);
    }

    /** Which rounds the run has, as a clause. */
    String extent() {
        int count = schedule.rounds().size();
        return "the run has "
                + (count == 0
                        ? Words.count(0, "round")
                        : count == 1
                                ? "only round " + (before() + 1)
                                : "rounds " + (before() + 1) + ".." + (before() + count));
    }

    /** Reads {@code p0,p2..p4}, with or without the p's, {@code all} or {@code none}. */
    PidSet processes(String text) {
        if (text.strip().equals("all") || text.strip().equals("none")) {
            return text.strip().equals("all") ? PidSet.all(schedule.n()) : PidSet.empty();
        }
        PidSet set = PidSet.empty();
        for (String part : text.split(",", -1)) {
            Matcher range = PROCESSES.matcher(part.strip());
            if (!range.matches()) {
                throw refused("'" + text + "' names no processes; write p0, p0,p2, p0..p3, all or none");
            }
            int first = Integer.parseInt(range.group(1));
            int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (last < first) {
                throw refused("the range " + part + " is empty; write its first process first");
            }
            if (last >= schedule.n()) {
                throw refused("there is no p" + last + ", as the run has p0.." + Pid.of(schedule.n() - 1));
            }
            set = set.or(PidSet.all(last + 1).minus(PidSet.all(first)));
        }
        return set;
    }

    InputException refused(String why) {
        return new InputException(option + ": " + why);
    }
}
