package dev.earshot.protocols.progress;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A line {@code progress:}, read as a user reads it.
 *
 * @param demand what it says of crashes, without the provisos
 */
@NullMarked
record ProgressLine(String text, String claim, String demand) {
    private static final Pattern LINE =
            Pattern.compile("the good rounds of \"(.*?)\" ((?:tolerate|need all|are not shown to tolerate) .*?)"
                    + "(?:(?:, in a phase|, if |; they ).*)?");

    private static final Pattern CRASHES = Pattern.compile("tolerate (.*) crash(?:es)?");
    private static final Pattern QUORUMS = Pattern.compile("(?:tolerate crashes while )?(.*) processes are live");
    private static final Pattern BOUND = Pattern.compile("(fewer than|at most|more than|at least) (.*)");
    private static final Pattern ONE = Pattern.compile("(?:the coordinator of phase |p)(\\d+) is live");
    private static final Pattern ALL_BUT_FIRST = Pattern.compile("all processes but the first (\\w+) are live");
    private static final Pattern ACTORS = Pattern.compile("the processes that \".*\" is about are live");

    static ProgressLine of(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            throw new AssertionError("not a line on crashes: " + text);
        }
        return new ProgressLine(text, line.group(1), line.group(2));
    }

    /**
     * The sets of live processes that the line allows, and of which none more may crash.
     *
     * @param actors the processes that the conditions and the goal are about
     */
    List<PidSet> smallestLiveSets(int n, Map<String, Integer> parameters, PidSet actors) {
        Map<String, Integer> values = new HashMap<>(parameters);
        values.put("n", n);
        return smallest(n, live -> new Group(n, values, actors, live).meets(demand));
    }

    /** The allowed sets of which no proper subset is allowed, by their size. */
    static List<PidSet> smallest(int n, Predicate<PidSet> isAllowed) {
        List<PidSet> found = new ArrayList<>();
        List<PidSet> all = LongStream.range(1, 1L << n)
                .mapToObj(PidSet::ofBits)
                .sorted(Comparator.comparingInt(PidSet::size))
                .toList();
        for (PidSet live : all) {
            if (found.stream().noneMatch(it -> it.isSubsetOf(live)) && isAllowed.test(live)) {
                found.add(live);
            }
        }
        return found;
    }

    private record Group(int n, Map<String, Integer> values, PidSet actors, PidSet live) {
        boolean meets(String demand) {
            int conditions = demand.indexOf("require that ");
            if (conditions >= 0) {
                return Stream.of(demand.substring(conditions + "require that ".length())
                                .split(", and that "))
                        .allMatch(this::holds);
            }
            Matcher crashes = CRASHES.matcher(demand);
            return crashes.matches() ? isWithin(n - live.size(), crashes.group(1)) : holds(demand);
        }

        private boolean holds(String condition) {
            Matcher quorums = QUORUMS.matcher(condition);
            Matcher one = ONE.matcher(condition);
            Matcher allButFirst = ALL_BUT_FIRST.matcher(condition);
            if (quorums.matches()) {
                return isWithin(live.size(), quorums.group(1));
            } else if (one.matches()) {
                return live.contains(Pid.of(Integer.parseInt(one.group(1)) % n));
            } else if (allButFirst.matches()) {
                int first = (int) Arithmetic.value(allButFirst.group(1), values);
                return PidSet.all(n).minus(PidSet.all(first)).isSubsetOf(live);
            } else if (ACTORS.matcher(condition).matches()) {
                return actors.isSubsetOf(live);
            }
            // all n are needed, or a condition on the state promises nothing of a given crash
            return live.size() == n;
        }

        private boolean isWithin(int count, String bounds) {
            return Stream.of(bounds.split(" and ")).allMatch(it -> isWithinOne(count, it));
        }

        private boolean isWithinOne(int count, String text) {
            Matcher bound = BOUND.matcher(text);
            if (!bound.matches()) {
                return count == Map.of("no", 0, "all", n).getOrDefault(text, -1);
            }
            double value = Arithmetic.value(bound.group(2), values);
            return switch (bound.group(1)) {
                case "fewer than" -> count < value;
                case "at most" -> count <= value;
                case "more than" -> count > value;
                default -> count >= value;
            };
        }
    }
}
